/** Wraps `read`, so that it returns the same frozen object for as long as the result is equal as JSON. */
export function stable<Snapshot>(read: () => Snapshot): () => Snapshot {
  let last: { readonly json: string; readonly snapshot: Snapshot } | undefined;
  return () => {
    const json = JSON.stringify(read());
    if (json !== last?.json)
      last = { json, snapshot: JSON.parse(json, (_key, value: unknown) => Object.freeze(value)) as Snapshot };
    return last.snapshot;
  };
}

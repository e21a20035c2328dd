/** The experiments that ship, in their order: lab.config.ts. A story's code is loaded when it is opened. */
declare module 'virtual:lab-catalogue' {
  // oxlint-disable-next-line typescript/consistent-type-imports -- an ambient module has no relative imports
  export const catalogue: readonly import('../story.ts').Entry[];
}
/** The Workers' scripts: `worker`, `group-worker`, `protocol-NAME`, and `bug-NAME` for each that can be planted. */
declare module 'virtual:lab-workers' {
  export const workers: Readonly<Record<string, string>>;
}

/** `--lan` on a laptop, whose address changes with the network. Node has no event for that, so it polls. */
import { errorMessage } from '../../src/base/errors.ts';

export const lanCheckMs = 5000;

export interface LanChanges {
  /** This computer's addresses, the likeliest first. */
  readonly addresses: () => readonly string[];
  /** `--host` has chosen the address, so no other replaces it. */
  readonly isChosen: boolean;
  /** Undefined: there is none to hand out. */
  readonly use: (address: string | undefined) => Promise<void>;
  readonly warn: (line: string) => void;
}

/** Returns the check, which never rejects. `first` is preferred, since the phones' copies belong to it. */
export function lanCheckOf(
  first: string,
  { addresses, isChosen, use, warn }: LanChanges,
): () => Promise<void> {
  // A name, or a router's address, does not change with this computer's network.
  const isOwn = addresses().includes(first);
  let inUse: string | undefined = first;
  return async () => {
    const present = addresses();
    const next = present.find(address => address === first) ?? (isChosen ? undefined : present[0]);
    if (!isOwn || next === inUse) return;
    if (inUse !== undefined && !present.includes(inUse))
      warn(`This computer has lost the address ${inUse}. Links that name it don’t work until it is back.`);
    inUse = next;
    await use(next).catch((error: unknown) => warn(errorMessage(error)));
  };
}

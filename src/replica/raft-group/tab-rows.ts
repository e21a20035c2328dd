/** Which tab a stored row belongs to (rows.ts). It needs none of Raft's code, which loads later. */
import type { AgreementRow, StoredSpace } from '../../storage/store.ts';

export const restrictedBit = 0x8000;
export const tabIndexOf = (key: Uint8Array): number => ((key[0] ?? 0) << 8) | (key[1] ?? 0);

export const rowsOfTab = ({ agreement }: Pick<StoredSpace, 'agreement'>, tabIndex: number): AgreementRow[] =>
  agreement.filter(({ key }) => (tabIndexOf(key) & ~restrictedBit) === tabIndex);

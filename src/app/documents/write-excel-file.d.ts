/**
 * The part of write-excel-file that packs a workbook without a Worker: the Content Security Policy refuses
 * the Worker of the usual one. vite.config.ts says where it is.
 */
declare module 'write-excel-file/sync' {
  interface SheetCell {
    readonly value: string | number | Date;
    readonly type: StringConstructor | NumberConstructor | DateConstructor;
    readonly [style: string]: unknown;
  }
  interface Sheet {
    readonly sheet: string;
    readonly columns: readonly { readonly width: number }[];
    readonly stickyRowsCount: number;
    readonly data: readonly (readonly (SheetCell | null)[])[];
  }
  export function generateXlsxFileSync(
    sheets: readonly Sheet[],
    options: undefined,
    more: undefined,
    bytesOf: (content: unknown) => Promise<Uint8Array>,
  ): Promise<Blob>;
}

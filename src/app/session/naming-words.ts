/** What stands beside a person's name. */

export const namingWords = {
  /** In brackets behind a name. */
  inline: {
    admin: 'admin',
    notAdmin: 'not an admin',
    tag: (tag: string): string => tag,
    earlier: (names: string): string => `earlier ${names}`,
  },
  /** On a line of their own. */
  notes: {
    admin: 'Admin',
    notAdmin: 'Not an admin',
    tag: (tag: string): string => `ID ${tag}`,
    earlier: (names: string): string => `Earlier called ${names}`,
  },
  unverified: (name: string): string => `${name} (unverified)`,
  copied: (name: string, signer: string): string => `${name} (copied here by ${signer})`,
  deleted: (name: string, day: string | undefined): string =>
    day === undefined ? `${name} deleted it.` : `${name} deleted it ${day}.`,
  deletedBeforeErasure: 'It was deleted before history was erased, so who did it can’t be verified.',
} as const;

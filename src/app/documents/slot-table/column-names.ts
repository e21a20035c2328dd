/** What people call the columns of a table of slots, beside the names that all tables share (../table-layout.ts). */
import { mapSlotValues } from '../../../services/bookings/slot-values.ts';

const names = {
  title:
    /^(?:(?:shift|job|role|activity|event|session|slot)(?: name| title)?|schicht|dienst|tätigkeit|créneau|poste|activité|turno|actividad)$/,
  date: /^(?:(?:start |shift |event )?date|day|when|(?:start)?datum|tag|termin|wann|jour|fecha|día|data|dag|дата|日付|日期)$/,
  start:
    /^(?:(?:starts?|begins?)(?: ?time| at)?|from|times?|beginn|anfang|von|(?:start|uhr)?zeit|(?:heure de )?début|heure|horaire|(?:hora de )?inicio|desde|hora|inizio|van|начало|開始|开始)$/,
  end: /^(?:(?:ends?|finish)(?: ?time| ?date| at)?|to|until|ende|bis|end(?:zeit|datum)|(?:heure de |hora de )?fin|hasta|fine|einde?|tot|конец|終了|结束)$/,
  places: /^(?:places|spaces|slots|qty|(?:(?:people|helpers|volunteers|number) )?needed)$/,
  ...mapSlotValues('key', ({ columnNames }) => columnNames),
} as const;

/** Without capitals, underscores, and a hint such as "(24h)". */
export const plainName = (name: string): string =>
  name
    .slice(0, 100)
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[([].*[)\]]$/, '')
    .replace(/[\s_:*#-]+/g, ' ')
    .trim();

export function slotRoleOfName(name: string): keyof typeof names | undefined {
  const plain = plainName(name);
  return (Object.keys(names) as (keyof typeof names)[]).find(role => names[role].test(plain));
}

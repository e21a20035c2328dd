/** UI strings for the network view's space-time diagram. */
import { t } from '../../../ui/messages.ts';

export const strings = {
  you: t('liveLoom.you', 'You'),
  cut: (name: string): string => t('liveLoom.cut', 'Link to {name} cut', { name }),
  writes: t('liveLoom.writes', 'You write'),
  merges: (name: string): string => t('liveLoom.merges', 'You take in what {name} wrote', { name }),
  givesUp: (name: string): string => t('liveLoom.givesUp', 'You take {name} for gone', { name }),
  suspects: (name: string): string => t('liveLoom.suspects', 'You suspect that {name} is gone', { name }),
  trusts: (name: string): string => t('liveLoom.trusts', 'You know that {name} is there', { name }),
  youAsk: (term: number): string => t('liveLoom.youAsk', 'You ask for votes in term {term}', { term }),
  asks: (name: string, term: number): string =>
    t('liveLoom.asks', '{name} asks for votes in term {term}', { name, term }),
  youLead: (term: number): string => t('liveLoom.youLead', 'You lead in term {term}', { term }),
  leads: (name: string, term: number): string =>
    t('liveLoom.leads', '{name} leads in term {term}', { name, term }),

  backNow: t('liveLoom.backNow', 'Back to now'),
  asTable: t('liveLoom.asTable', 'As a table'),
  openInLab: t('liveLoom.openInLab', 'Open in the Lab'),
  saveForShiviz: t('liveLoom.saveForShiviz', 'Save for ShiViz'),
};

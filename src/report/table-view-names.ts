/** The names of the views in `table-views.ts`, for menus and options that must not load the tables. */
import { localizedTexts } from '../design/model/message.ts';

export const tableViewIds = [
  'machines',
  'network',
  'services',
  'connections',
  'requirements',
  'failures',
] as const;
export type TableViewId = (typeof tableViewIds)[number];

export const tableViewTitles = localizedTexts({
  machines: 'Machine list',
  network: 'Network',
  services: 'Services',
  connections: 'Firewall table',
  requirements: 'Requirements',
  failures: { en: 'Failures', as: 'table' },
} satisfies Record<TableViewId, unknown>);

export const tableFormats = ['csv', 'markdown', 'hugo', 'asciidoc', 'html'] as const;
export type TableFormat = (typeof tableFormats)[number];

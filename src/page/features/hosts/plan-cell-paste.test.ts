import { expect, it } from 'vitest';
import type { ListChoices } from '../../../design/lists/list-row.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { parseHostList } from '../../../import/configs/tools/read-list.ts';
import { planListPaste } from '../../../import/open/pasted-list.ts';
import { parsePastedTable } from '../../../testing/edits/pasted-rows.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { openListQuestions } from './open-list-questions.ts';
import { planCellPaste, planNamesPaste } from './plan-cell-paste.ts';

const template = templateById('stacked-3-zones')!.build();

function paste(design: Topology, text: string, choices: ListChoices = {}) {
  const list = parseHostList(parsePastedTable(text), choices);
  const plan = planListPaste(design, [list], true, text);
  return { ...plan.after, after: plan.after, ...openListQuestions(list, plan) };
}

const rows = (count: number, more: (n: number) => string = () => ''): string =>
  Array.from({ length: count }, (_, n) => `cp${n},master,10.8.0.1${n}${more(n)}\n`).join('');
const plain = `name,role,ip\n${rows(3)}`;

it('waits before the order of rows gives hosts the zones of a template', () => {
  const answers = [undefined, true, false].map((keepsDrawnPlaces) => {
    const { lacksPlaces, hosts } = paste(template, plain, { keepsDrawnPlaces });
    return [lacksPlaces, hosts.filter(({ failureDomain }) => failureDomain).length];
  });
  expect(answers).toEqual([
    [true, 3],
    [false, 3],
    [false, 0],
  ]);
  expect(paste(template, `name,role,ip,zone\n${rows(3, (n) => `,z${n}`)}`).lacksPlaces).toBe(false);
});

it('previews names in the table and on the canvas alike, but no addresses', () => {
  const index = indexTopology(template);
  const element = index.controlPlanes[0]!.host;
  const names = 'store-a\t10.8.0.1\nstore-b\t10.8.0.2\nstore-c\t10.8.0.3';
  const inTable = planCellPaste(index, { what: 'name', element }, names);
  expect(inTable).toMatchObject({ is: 'list', text: expect.stringContaining('\tmaster+etcd') });
  for (const header of ['', 'Hostname\tIP\n'])
    expect(planNamesPaste(index, header + names)).toEqual(inTable);
  expect(planCellPaste(index, { what: 'name', element }, plain).is).toBe('list');
  expect(planCellPaste(index, { what: 'address', element }, '10.8.0.1\n10.8.0.2').is).toBe('edit');
});

it('waits for a location, “None” or the confirmation if a column is unused', () => {
  const text = `name,role,ip,Salle,Passerelle\n${rows(3, (n) => `,s${n % 2},10.8.0.254`)}`;
  expect(paste(blankTopology(), text).lacksPlaces).toBe(true);
  expect(paste(blankTopology(), text, { hasNoOtherLocation: true }).lacksPlaces).toBe(false);
  const { lacksPlaces, checks } = paste(blankTopology(), text, { confirmed: true });
  expect([lacksPlaces, checks.leftOut]).toEqual([false, undefined]);
  expect(checks.unknown?.map(({ fact }) => fact)).not.toContain('column');
});

it('asks whether a column that splits the masters names clusters, also after “None”', () => {
  const text = `name,role,ip,Landscape\n${rows(6, (n) => (n < 3 ? ',Production' : ',Test'))}`;
  const open = paste(blankTopology(), text, { hasNoOtherLocation: true });
  expect(open.splitting?.head).toBe('Landscape');
  expect(judge(indexTopology(open.after)).colour).not.toBe('green');
  expect(open.checks.leftOut?.map(({ about }) => about)).toContain('Landscape');
  const words = new Map([['Landscape:Test', 'skip']]);
  const one = paste(blankTopology(), text, { columns: { 3: 'cluster' }, words });
  expect([one.splitting, one.hosts.length]).toEqual([undefined, 3]);
});

it.each(['，', '；'])('reads cells between %s, and a header with an accent', (separator) => {
  const { fields } = parsePastedTable(
    `序号,name,Rôle,ip,操作系统,备注\n1,cp1,maître,10.8.0.1,麒麟,`.replaceAll(',', separator),
  );
  expect(fields).toEqual([null, 'name', 'role', 'address', null, null]);
});

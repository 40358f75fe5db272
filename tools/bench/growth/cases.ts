/** What `npm run bench -- growth` runs. A new command, view or edit must have a case. */
import { editRequestsByName } from '../../../src/cli/edit/requests.ts';
import type { CommandName } from '../../../src/cli/help/commands.ts';
import { viewNames } from '../../../src/cli/render/view-arguments.ts';
import { listColumns } from './inputs.ts';

/** The most that each kind of command may cost in the large design, as a multiple of `check`. */
const targets = { view: 2, edit: 3, list: 5, plan: 6 };

export interface GrowthCase {
  readonly name: string;
  readonly words: readonly string[];
  readonly target: number;
}

const design = 'design.yaml';
const output = ['-o', 'out.yaml', '--force'];

const caseOf = (kind: keyof typeof targets, ...words: string[]): GrowthCase => ({
  name: words.filter((word) => word !== design && !output.includes(word)).join(' '),
  words,
  target: targets[kind],
});

/** The fields of each edit of `--do`, and the design if the usual one leaves nothing to do. */
const editFields: Readonly<Record<string, readonly [fields: string, file?: string]>> = {
  endpoint: ['kind=kube-vip'],
  location: ['kind=rack name=extra in=site-1'],
  'remove-all': ['in=site-3'],
  move: ['name=nl-prd-wk1 to=unit-1'],
  another: ['like=nl-prd-wk1'],
  connect: ['from=nl-prd-lb1 to=nl-prd-cp3', 'flawed.yaml'],
  disconnect: ['from=nl-prd-lb1 to=nl-prd-cp1'],
  reorder: ['name=nl-prd-wk2 before=nl-prd-wk1'],
  learner: ['name=nl-prd-cp3'],
  addresses: ['network=10.20.0.0/16', 'blank.yaml'],
  replace: ['from=prd to=stg'],
  'keep-names': [''],
  network: ['from=10.20.0.0/16 to=10.30.0.0/16'],
  subnet: ['in=site-3 from=10.20.0.0/24 to=10.40.0.0/24'],
  service: ['name=Harbor on=nl-prd-wk1'],
  note: ['text=hello on=nl-prd-wk1'],
  scenario: ['name=two action=fail targets=site-1'],
  'remove-scenario': ['name=one', 'flawed.yaml'],
  waive: ['rule=etcd/no-backup reason=later'],
  unwaive: ['rule=lb/maxconn', 'flawed.yaml'],
};

function editCase(name: string): GrowthCase {
  const found = editFields[name];
  if (found === undefined) throw new Error(`The edit “${name}” has no case. Add it to editFields.`);
  const [fields, file = design] = found;
  return caseOf('edit', 'edit', file, '--do', `${name} ${fields}`.trim(), ...output);
}

const casesByCommand: Readonly<Record<CommandName, readonly GrowthCase[]>> = {
  check: [caseOf('view', 'check', design)],
  new: [...listColumns, 'no-addresses'].map((name) =>
    caseOf('list', 'new', '--hosts', `${name}.csv`, ...output),
  ),
  edit: [
    caseOf('list', 'edit', design, '--list', 'offers'),
    caseOf('edit', 'edit', design, '--set', 'cluster.clusterName=other', ...output),
    caseOf('edit', 'edit', design, '--put', 'nl-prd-new worker 10.20.99.9 in unit-1', ...output),
    caseOf('edit', 'edit', design, '--remove', 'nl-prd-wk1', ...output),
    caseOf('edit', 'edit', 'flawed.yaml', '--apply', 'next', ...output),
    ...[...editRequestsByName().keys()].map(editCase),
  ],
  analyze: [caseOf('view', 'analyze', design), caseOf('view', 'analyze', design, '--changes')],
  simulate: [caseOf('view', 'simulate', design, '--matrix')],
  compare: [caseOf('view', 'compare', design, 'vip.yaml')],
  diff: [caseOf('view', 'diff', design, 'vip.yaml')],
  share: [caseOf('view', 'share', design)],
  render: [
    ...viewNames.map((view) => caseOf('view', 'render', design, '--view', view)),
    ...['markdown', 'html'].map((format) => caseOf('view', 'render', design, '--format', format)),
    ...['png', 'pdf', 'drawio'].map((type) =>
      caseOf('view', 'render', design, '--view', 'canvas', '-o', `out.${type}`, '--force'),
    ),
  ],
  export: [
    caseOf('edit', 'export', design, '-o', 'configs.zip', '--force'),
    caseOf('edit', 'export', design, '--install-scripts', '-o', 'scripts.zip', '--force'),
  ],
  import: [caseOf('list', 'import', 'Rack.csv', ...output)],
  plan: [
    caseOf('plan', 'plan', design, design, '--dead', 'nl-prd-cp1'),
    caseOf('plan', 'plan', design, 'vip.yaml'),
    caseOf('plan', 'plan', design, 'upgrade.yaml'),
  ],
  // These read no design, or keep running.
  design: [],
  collect: [],
  rules: [],
  schema: [],
  open: [],
  serve: [],
  mcp: [],
};

/** `check` comes first, because the others are compared with it. */
export const growthCases: readonly GrowthCase[] = Object.values(casesByCommand).flat();

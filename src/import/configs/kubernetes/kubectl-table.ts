import { localizedTexts } from '../../../design/model/message.ts';
import type { ConfigReading, Fact, HostFact } from '../facts.ts';
import { toHostReference } from '../text/address-port.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import type { FileNotes } from '../text/notes.ts';
import { readKubernetesVersion, oldestRelease } from './kubernetes-values.ts';

const texts = localizedTexts({
  less: 'This table does not include details such as zones and host sizes. The output of “kubectl get nodes -o json” does.',
  noSizes:
    'This table does not include details such as host sizes. The output of “kubectl get nodes -o json” does.',
  noMasters:
    'none of these nodes is a master. Managed clusters do not list their masters. Add the masters to the design, or choose a cloud load balancer as the endpoint.',
});

/** The first line of the output of `kubectl get nodes`, also with `-o wide`, `-L` and a context. */
const head = /^[ \t\xA0]*NAME[ \t\xA0]+STATUS[ \t\xA0]+ROLES[ \t\xA0]+AGE[ \t\xA0]+VERSION\b.*$/m;

/** A row, for output with `--no-headers` or without its first line. */
const row = /^[a-z\d][\w.-]* +(?:Not)?Ready\S* +\S+ +\d\w* +v1\.\d/;
const usualHead = 'NAME STATUS ROLES AGE VERSION INTERNAL-IP';

export function isNodeTable(text: string): boolean {
  return head.test(text) || row.test(text);
}

/** Reads the table that `kubectl get nodes` prints. It has no sizes, and zones only with `-L`. */
export function readNodeTable(text: string, file: string, notes: FileNotes): ConfigReading {
  const lines = text.split('\n');
  const from = lines.findIndex((line) => head.test(line));
  const heads = cellsOf(lines[from] ?? usualHead);
  const machines: HostFact[] = [];
  const states: Fact[] = [];
  for (const [at, line] of lines.slice(from + 1).entries()) {
    const cells = cellsOf(line);
    const cellInColumn = (name: string): string | undefined => {
      const value = cells[heads.indexOf(name)];
      return value === undefined || value.startsWith('<') ? undefined : value;
    };
    const [name = '', status = ''] = cells;
    // The table ends where the next prompt begins.
    if (!/^(?:Not)?Ready\b|^Unknown\b/.test(status)) break;
    const place = { file, line: from + 2 + at };
    const machine = {
      names: [name],
      addresses: toHostReference(cellInColumn('INTERNAL-IP') ?? '').addresses,
    };
    if (!status.startsWith('Ready')) states.push(notReadyFact({ at: place, machine }));
    machines.push({
      kind: 'machine',
      at: place,
      machine,
      roles: parseRolesColumn(cellInColumn('ROLES')),
      // Without the header, the rows may be grep output, so they do not count as the full node
      // list.
      ...(from < 0 ? { isOnlyOwn: true } : { isNode: true }),
      ...omitUndefined({
        version: readKubernetesVersion(cellInColumn('VERSION')),
        region: cellInColumn('REGION'),
        zone: cellInColumn('ZONE'),
      }),
    });
  }
  const line = Math.max(from + 1, 1);
  const masters = machines.filter(({ roles }) => roles.includes('control-plane'));
  if (masters.length === 0) notes.add(line, texts.noMasters);
  notes.add(line, machines.some(({ zone }) => zone) ? texts.noSizes : texts.less);
  const running = (masters.length > 0 ? masters : machines).map(({ version }) => version);
  const settings = omitUndefined({ kubernetesVersion: oldestRelease(running) });
  const facts = [...machines, { kind: 'cluster', at: { file, line }, settings } as const];
  return { ok: true, facts: [...facts, ...states], notes: notes.all };
}

export function notReadyFact({ at, machine }: Pick<HostFact, 'at' | 'machine'>): Fact {
  return { kind: 'state', at, of: machine, fault: 'not-ready' };
}

/**
 * Splits a row at tabs or runs of spaces. Falls back to single spaces, because copying from a web
 * page can collapse them.
 */
function cellsOf(line: string): string[] {
  const text = line.normalize('NFKC').trim();
  return text.split(/ {2,}|\t/.test(text) ? /(?: {2,}|\t)\s*/ : / /);
}

/**
 * Parses the ROLES column. The table shows no taints, so a master is assumed not to be a worker.
 */
function parseRolesColumn(cell: string | undefined): HostFact['roles'] {
  const words = new Set((cell ?? '').split(','));
  const isMaster = ['control-plane', 'master', 'controlplane'].some((word) => words.has(word));
  const isEtcd = words.has('etcd');
  return [
    ...(isMaster ? (['control-plane'] as const) : []),
    ...(isEtcd ? (['etcd'] as const) : []),
    ...(isMaster || (isEtcd && words.size === 1) ? [] : (['worker'] as const)),
  ];
}

import type { CliCommand } from './command.ts';

/** The value and the meaning of each option. Options with the same name mean the same everywhere. */
const options: Readonly<Record<string, readonly [value: string, meaning: string]>> = {
  all: ['', 'write all designs, not only the recommended one'],
  apply: ['ID', 'apply a fix, an answer or a recommended change'],
  as: ['NODE=READING', 'read a shape of a diagram differently, such as web=lb'],
  base: ['URL', 'address of the designer that opens the link'],
  block: ['N', 'only the N-th diagram of a page'],
  changes: ['', 'also list what to change first'],
  check: ['', 'change nothing, and fail if a page is out of date'],
  cut: ['A,B', 'disconnect two locations or hosts from each other'],
  dead: ['HOST', 'a host that never returns'],
  detail: ['LEVEL', 'roles, components or addresses'],
  direction: ['LR|TD', 'draw from left to right, or from top to bottom'],
  'dry-run': ['', 'write nothing, and print the differences'],
  environment: ['NAME', 'where the hosts are'],
  fail: ['KIND:NAME', 'let an element fail, such as host:master-1 or zone:zone-a'],
  'fail-on': ['SEVERITY', 'the lowest severity that gives exit status 1'],
  fix: ['', 'apply all safe fixes'],
  force: ['', 'replace any existing file'],
  format: ['NAME', 'output format, see above'],
  from: ['KIND', 'kind of the files, if it should not be detected'],
  group: ['host|zone', 'what the boxes of a diagram stand for'],
  hosts: ['FILE', 'the hosts that exist: name, address and zone in each line'],
  host: ['NODE=NODE', 'put a shape of a diagram on a host'],
  isolate: ['NAME', 'disconnect a location or host from everything else'],
  language: ['en|zh', 'language of the output'],
  list: ['', 'list all templates'],
  matrix: ['', 'simulate every single failure'],
  'max-hosts': ['N', 'the most hosts, without workers'],
  'max-minutes': ['N', 'the longest downtime in a year'],
  'max-order': ['N', 'the most elements in a set of failures'],
  'no-addresses': ['', 'leave out addresses'],
  'no-colours': ['', 'draw without colours'],
  'no-design': ['', 'do not include the design in the picture'],
  'no-legend': ['', 'leave out the legend'],
  'no-notes': ['', 'leave out the notes'],
  'no-title': ['', 'leave out the title'],
  'no-workers': ['', 'leave out workers'],
  nodes: ['N', 'number of nodes of the cluster, workers included'],
  only: ['KIND:NAME', 'draw only this part'],
  output: ['PATH', 'file or folder to write'],
  ports: ['', 'write the port beside each arrow'],
  partition: ['A,B|C,D', 'split the network into these groups'],
  port: ['N', 'port of the designer'],
  profile: ['NAME', 'check against another profile'],
  put: ['HOST', 'add or change a host, such as "m2 master+etcd 10.0.0.22 in zone-b"'],
  remove: ['NAME', 'remove a host, a location or another element'],
  'round-trip': ['MS', 'milliseconds between two zones and back'],
  scale: ['1..4', 'size of a PNG'],
  scenario: ['NAME', 'a scenario that is saved in the design'],
  'own-load-balancer': ['', 'your company runs a load balancer for the API, such as an F5'],
  'separate-networks': ['', 'no address can move from one zone to another'],
  service: ['NAME', 'the availability to show'],
  set: ['KEY=VALUE', 'change a setting, such as cluster.clusterName=prod'],
  start: ['PATH', 'start a new file from a design, a diagram, config files or a template'],
  survive: ['LIST', 'what may fail, such as zone,host'],
  template: ['NAME', 'the template to start from'],
  theme: ['NAME', 'light, dark or both'],
  update: ['', 'redraw the diagrams in Markdown and MDX pages'],
  view: ['NAME', 'the diagram to draw'],
  vip: ['ADDRESS', 'set the address of the VIP, or add a VIP'],
  zone: ['NODE=NODE', 'put a shape of a diagram in a zone'],
  zones: ['N|NAME,…', 'zones, also with the most hosts there: fra:4,muc:4,ber:1'],
};

/** All commands, each with what it does in one line. */
export function generalHelp(commands: readonly CliCommand[]): string {
  return [
    'Usage: quorate COMMAND … [--language en|zh]',
    '',
    ...rows(commands.map(({ name, summary }) => [name, firstSentence(summary)])),
    '',
    '“quorate COMMAND --help” lists the options of a command.',
    '',
    'FILE is a topology (JSON or YAML), an exported zip, a picture or page made with render, a share',
    'link, or - for standard input.',
    'Exit status: 0 success, 1 problem in the design (see each command), 2 wrong usage or unreadable',
    'input.',
    '',
  ].join('\n');
}

/** How to call a command, what it does, and its options. */
export function commandHelp(command: CliCommand): string {
  const { name, synopsis, summary } = command;
  const names = Object.keys({ ...command.options, language: true }).toSorted();
  return [
    `Usage: quorate ${name} ${synopsis}`,
    '',
    summary,
    '',
    ...rows(
      names.map((option) => {
        const [value = '', meaning = ''] = options[option] ?? [];
        const short = command.options[option]?.short;
        const flags = `${short === undefined ? '' : `-${short}, `}--${option}`;
        return [`${flags} ${value}`.trim(), meaning];
      }),
    ),
    '',
  ].join('\n');
}

function firstSentence(text: string): string {
  return /^.*?(?=\.(?: |$))/.exec(text)?.[0] ?? text;
}

function rows(cells: readonly (readonly [string, string])[]): string[] {
  const width = Math.max(...cells.map(([first]) => first.length));
  return cells.map(([first, second]) => `  ${first.padEnd(width)}  ${second}`.trimEnd());
}

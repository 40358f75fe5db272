import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** What a script can rely on in the output of a line. */
type Reading = (out: string) => Record<string, unknown>;

/** The value at a path such as `hosts.*.name`. */
function valueAt(value: unknown, [key, ...rest]: readonly string[]): unknown {
  if (key === undefined) return value ?? null;
  if (key === '*') return (value as unknown[]).map((each) => valueAt(each, rest));
  return valueAt((value as Record<string, unknown> | undefined)?.[key], rest);
}

/** Values of the printed JSON. */
const json =
  (...paths: string[]): Reading =>
  (out) =>
    Object.fromEntries(paths.map((each) => [each, valueAt(JSON.parse(out), each.split('.'))]));

/** Values of a written design. */
const design =
  (file: string, ...paths: string[]): Reading =>
  () =>
    json(...paths)(readFileSync(file, 'utf8'));

/** The different matches in a written file, or in the output. */
const matches =
  (pattern: RegExp, file?: string): Reading =>
  (out) => ({
    matches: [...new Set((file ? readFileSync(file, 'utf8') : out).match(pattern))].toSorted(),
  });

const hosts = ['hosts.*.name', 'hosts.*.addresses.0', 'endpoints.*.address'];

/** They run in this order in one folder, so a line can read what an earlier one wrote. */
export const releasedLines: Readonly<Record<string, Reading | null>> = {
  'new --template stacked-3-zones --set metadata.name=prod --set hosts.0.name=edge-1 --set hosts.0.addresses.0=10.0.0.77 --set endpoints.0.address=10.0.0.99 --set cluster.podSubnets=["10.32.0.0/16"] -o new.json':
    design('new.json', 'metadata.name', 'cluster.podSubnets', ...hosts),
  'new --template bad-two-zones-2-1 -o bad.json': design('bad.json', 'hosts.*.failureDomain'),
  'new --template none-such': null,
  'design --survive zone,host --zones 3 --format json': json('possible'),
  'design --survive zone --zones 2 --format json': json('possible'),
  'edit new.json --vip 10.0.0.98 --remove worker-3': design('new.json', ...hosts),
  'import .env haproxy.cfg keepalived.conf -o env.json': design('env.json', ...hosts),
  'check old.json --format json': json('profile', 'counts.error'),
  'check bad.json --format json': json('counts.error'),
  'check bad.json --fail-on none': null,
  'check missing.json': null,
  'rules etcd/even-members --format json': json('id', 'severity'),
  'analyze old.json --format json': (out) => ({
    ...json('available', 'tolerates.component', 'tolerates.host', 'tolerates.zone')(out),
    minutes: Math.round(Number(valueAt(JSON.parse(out), ['downtimeMinutesPerYear']))),
  }),
  'simulate old.json --fail host:lb-1 --format json': json('api', 'vipHolder', 'etcd.up'),
  'simulate old.json --fail zone:zone-a,zone:zone-b --format json': json('api', 'etcd.quorum'),
  'compare old.json bad.json --format json': json('a.tolerates.zone', 'b.tolerates.zone'),
  'export old.json -o bundle': matches(
    /server \S+ [\d.]+:\d+/g,
    'bundle/hosts/lb-1/etc/haproxy/haproxy.cfg',
  ),
  'import bundle/hosts -o again.json': design('again.json', 'endpoints.*.address', 'hosts.length'),
  'diff old.json bundle --format json': json('same'),
  'edit fewer.json --start old.json --remove worker-3': design('fewer.json', 'hosts.length'),
  'diff old.json fewer.json --format json': json('same', 'elements.*.id', 'elements.*.change'),
  'plan old.json fewer.json --format json': json('before.etcd', 'notInPlace', 'problems'),
  'render old.json --format mermaid --no-design': matches(/\b(?:master|lb)-\d/g),
  'share old.json --base https://quorate.example/': matches(/^https:[^#]+#/g),
  schema: json('properties.apiVersion.const'),
  collect: matches(/^#!.*/g),
  // These run until they are stopped, so only their refusals are here.
  'open missing.json': null,
  'serve --port none': null,
  'mcp missing': null,
};

/** Writes the files that the lines read into the current folder. */
export function writeReleasedInputs(): void {
  const old = '../released/b786303/stacked-3-zones.topology.json';
  copyFileSync(path.resolve(import.meta.dirname, old), 'old.json');
  writeFileSync('.env', 'VIP=10.7.0.10\nM1=10.7.0.21\nM2=10.7.0.22\nM3=10.7.0.23\n');
  const servers = [1, 2, 3].map((n) => ` server m${n} \${M${n}}:6443 check\n`).join('');
  writeFileSync(
    'haproxy.cfg',
    `defaults\n mode tcp\nfrontend api\n bind :6443\n default_backend api\nbackend api\n${servers}`,
  );
  writeFileSync(
    'keepalived.conf',
    'vrrp_instance V {\n interface eth0\n virtual_router_id 51\n priority 100\n virtual_ipaddress {\n ${VIP}\n }\n}\n',
  );
}

/** A refused line has only its status. */
export function resultOfLine(line: string, status: number | null, out: string) {
  return { status, ...(status !== 2 && releasedLines[line]?.(out)) };
}

/** What other people do while a script waits for them. */
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { LabDesign } from '../design.ts';
import { outputOf } from '../run.ts';
import { labCache } from './cache.ts';
import {
  bootServices,
  commonFiles,
  companyAuthority,
  operatorComputer,
  operatorFolder,
  servers,
} from './company.ts';
import { shellBlocks } from './chapters.ts';
import { PlayFailure, type WholeStage } from './stage.ts';

/**
 * Does what a script asks for. Other requests only need to be read, and the check of their step shows
 * if that is wrong.
 * @param name of the script's folder
 * @param design that the script builds
 */
export async function actAsPerson(
  stage: WholeStage,
  request: string,
  name: string,
  design: LabDesign,
): Promise<void> {
  const [, verb, address = '', host = ''] =
    /(Add|[Rr]emove) (\S+) (?:\w+ )?\w+ the network settings of ([\w-]+)/.exec(request) ?? [];
  if (verb !== undefined)
    return changeAddress(stage, host, verb === 'Add' ? 'add' : 'del', address);
  const [, balancer] = /load balancer config on ([\w-]+)/.exec(request) ?? [];
  if (balancer !== undefined) return editServerLines(stage, balancer, request);
  const { outside: folder, inside } = operatorFolder(stage.hosts, name);
  const page = /[\w./-]*network-team\.md/.exec(request)?.[0];
  if (page !== undefined && design.site.endpoint.endpoint?.kind !== 'dns') {
    stage.say('  The network team sets up the load balancer.');
    const text = readFileSync(path.join(folder, page), 'utf8');
    await stage.hosts.bootNew(
      { name: 'lab-balancer', address: rowOf(text, 'Address'), device: 'eth0', layer: 'services' },
      {
        ...commonFiles('lab-balancer'),
        '/srv/haproxy.cfg': balancerOfPage(text),
        ...bootServices({ haproxy: '/usr/sbin/haproxy -db -f /srv/haproxy.cfg' }),
      },
    );
  }
  if (page !== undefined || /\bDNS\b/.test(request)) await publishName(stage, design);
  if (/\bsign/i.test(request)) await signRequests(stage, folder);
  if (request.includes('what-to-mirror.md')) {
    stage.say('  The operator copies the images.');
    const [copy = ''] = shellBlocks(design.files.get('what-to-mirror.md')?.text ?? '');
    const words = ['sh', '-c', `cd "$0" && ${copy}`, inside];
    await stage.follow(stage.hosts.start(operatorComputer.name, words));
  }
}

/** Adds and removes the printed servers, in an HAProxy config that ends with those of the API. */
async function editServerLines(stage: WholeStage, host: string, request: string): Promise<void> {
  const file = '/etc/haproxy/haproxy.cfg';
  for (const [, sign, server] of request.matchAll(/^ *([+-]) +(server \S+ \S+)$/gm)) {
    const add = sign === '+' ? `echo '  ${server} check' >>${file}` : '';
    await stage.hosts.sh(host, `sed -i '/${server}/d' ${file}; ${add}`);
  }
}

async function changeAddress(
  stage: WholeStage,
  host: string,
  action: 'add' | 'del',
  address: string,
): Promise<void> {
  stage.say(`  The operator changes the addresses of ${host}.`);
  // systemd sets this on a real host. Without it, the second address goes with the first.
  const keepSecond = 'echo 1 >/proc/sys/net/ipv4/conf/eth0/promote_secondaries';
  await stage.hosts.sh(host, `${keepSecond}; ip address ${action} ${address}/24 dev eth0`);
  // The API must come back while the person is still away from the script.
  if (action === 'del') await stage.settle();
}

export async function publishName(stage: WholeStage, design: LabDesign): Promise<void> {
  const { host, addresses } = design.site.endpoint;
  stage.say(`  The DNS record of ${host} now points to ${addresses.join(', ')}.`);
  const records = addresses.map((address) => `${address} ${host}\n`).join('');
  await stage.hosts.sh(servers.name, 'cat >/srv/names/api; systemctl restart lab-names', records);
  stage.onNewAddress?.(design);
}

async function signRequests(stage: WholeStage, folder: string): Promise<void> {
  const extensions = path.join(stage.hosts.folder, 'authority.cnf');
  writeFileSync(extensions, 'basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign\n');
  for (const name of readdirSync(folder).filter((file) => file.endsWith('.csr'))) {
    stage.say(`  The company signs ${name}.`);
    const request = path.join(folder, name);
    const files = ['-in', request, '-out', request.replace(/csr$/, 'crt'), '-extfile', extensions];
    await outputOf('openssl', ['x509', '-req', '-days', '1825', ...files, ...companyAuthority]);
  }
  copyFileSync(path.join(labCache, 'keys/root.crt'), path.join(folder, 'company-chain.crt'));
}

function rowOf(page: string, name: string): string {
  const row = page.split('\n').find((line) => line.startsWith(`| ${name} | `));
  if (row === undefined) throw new PlayFailure(`network-team.md has no row “${name}”.`);
  return row.slice(name.length + 5, -2).replaceAll('`', '');
}

/** An HAProxy config with only what `network-team.md` says. */
export function balancerOfPage(page: string): string {
  const value = (name: string): string => rowOf(page, name).replace(/^tcp\/| /g, '');
  const members = page.matchAll(/^\| `([^`]+)` \| `([^`]+)` \| `tcp\/(\d+)` \|/gm);
  const check = [
    `inter ${value('Interval')}`,
    `fall ${value('Failed checks to mark a member down')}`,
    `rise ${value('Successful checks to mark it up again')}`,
    ...(page.includes('| When a member is down |') ? ['on-marked-down shutdown-sessions'] : []),
  ];
  return [
    'listen api',
    '  mode tcp',
    `  bind ${value('Address')}:${value('Port')}`,
    `  timeout connect ${value('Connect timeout')}`,
    `  timeout client ${value('Idle timeout')}`,
    `  timeout server ${value('Idle timeout')}`,
    '  balance leastconn',
    `  option httpchk ${/GET [\w/]+/.exec(rowOf(page, 'Request'))?.[0]}`,
    `  http-check expect status ${value('Expected status')}`,
    `  default-server check check-ssl verify none ${check.join(' ')}`,
    ...Array.from(members, ([, name, address, port]) => `  server ${name} ${address}:${port}`),
    '',
  ].join('\n');
}

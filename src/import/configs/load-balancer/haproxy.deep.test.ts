import { expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import type { ProxyFact } from '../facts.ts';
import { haproxyReader } from './haproxy.ts';

const usual = `
global
    maxconn 4000
defaults
    mode http
    option httplog
    timeout connect 5000
    timeout client  50000
    timeout server  1m

listen stats
    bind *:9000
    stats admin if TRUE

frontend api
    bind *:8443 # Tür
    mode tcp
    default_backend masters

backend masters
    option httpchk GET /healthz
    default-server inter 10s fall 2
    server m1 10.0.0.11:6443 check check-ssl verify none
    server m2 [2001:db8::12]:6443 check check-ssl verify none
    server m3 m3.example.com:6443 check check-ssl verify none backup
`;

function readProxy(text: string): { proxy: ProxyFact; notes: string[]; faults: string[] } {
  const reading = haproxyReader.read(text, 'haproxy.cfg');
  if (!reading.ok) throw new Error(renderMessage(reading.message, 'en'));
  const [proxy] = reading.facts;
  if (proxy?.kind !== 'proxy') throw new Error('no proxy');
  const notes = reading.notes.map((note) => `${note.at.line} ${renderMessage(note.message, 'en')}`);
  const faults = (proxy.settings.faults ?? []).map(
    ({ kind, place, about }) => `${place} ${kind}: ${about}`,
  );
  return { proxy, notes, faults };
}

it('reads the masters, the port and the settings of the proxy', () => {
  expect(haproxyReader.canRead(usual, 'x')).toBe(true);
  const { proxy, notes, faults } = readProxy(usual);
  expect(proxy.settings).toMatchObject({
    software: 'haproxy',
    port: 8443,
    idleTimeout: 50,
    maxConnections: 4000,
    healthCheck: 'readyz',
    checkInterval: 10,
    checkFall: 2,
  });
  expect(proxy.boundTo).toEqual([]);
  expect(proxy.backends.map(({ machine, port, standby }) => ({ machine, port, standby }))).toEqual([
    { machine: { names: ['m1'], addresses: ['10.0.0.11'] }, port: 6443, standby: false },
    { machine: { names: ['m2'], addresses: ['2001:db8::12'] }, port: 6443, standby: false },
    { machine: { names: ['m3', 'm3.example.com'], addresses: [] }, port: 6443, standby: true },
  ]);
  expect(notes).toEqual([]);
  expect(faults).toEqual(['haproxy.cfg:13 open-statistics: stats']);
});

it.each([
  ['option httpchk GET /healthz', 'option ssl-hello-chk', 'check', 'tcp', 'never checked'],
  ['option httpchk GET /readyz', 'retries 3', 'check', 'readyz', '3 masters-down: /readyz'],
  ['option tcp-check', 'retries 3', 'check', 'tcp', undefined],
  ['option tcp-check', 'retries 3', 'weight 1', 'tcp', '5 masters-unchecked: a'],
])(
  'recognises the health check like HAProxy: %s, %s, %s',
  (first, second, word, healthCheck, said) => {
    const { proxy, notes, faults } = readProxy(
      `listen kube-api\n bind :6443\n ${first}\n ${second}\n server a 10.0.0.1:6443 ${word}\n`,
    );
    expect(proxy.settings.healthCheck).toBe(healthCheck);
    expect([...notes, ...faults].map((note) => note.includes(said ?? ''))).toEqual(
      said === undefined ? [] : [true],
    );
  },
);

it('prefers the tunnel timeout to others, and reads the bound addresses', () => {
  const { proxy } = readProxy(
    `defaults
  timeout client 1h
  timeout tunnel 4h
listen kube
  bind 10.0.0.100:6443
  server a 10.0.0.1:6443 check
`,
  );
  expect(proxy.settings.idleTimeout).toBe(14_400);
  expect(proxy.boundTo).toEqual(['10.0.0.100']);
});

it('reports a proxy without a kube-apiserver behind it', () => {
  const text = 'listen postgres\n  bind *:5000\n  server a 10.0.0.1:5432 check port 8008\n';
  expect(haproxyReader.canRead(text, 'haproxy.cfg')).toBe(true);
  const reading = haproxyReader.read(text, 'haproxy.cfg');
  expect(reading.ok).toBe(false);
});

it('reports a file that HAProxy refuses for its missing final line break', () => {
  expect(readProxy('listen kube\n bind :6443\n server a 10.0.0.1:6443 check').notes).toEqual([
    '3 The last line does not end with a newline, so HAProxy 2.3 and later reject the file.',
  ]);
});

it('treats servers of other traffic with worker names as workers', () => {
  const text = `listen kube\n bind :6443\n server m1 10.0.0.1:6443 check
listen http\n bind :80\n server worker-1 10.0.0.21:30080\n server m1 10.0.0.1:30080
listen https\n bind :443\n server worker-1 10.0.0.21:30443\n server worker-2 10.0.0.22:<NodePort>\n`;
  const reading = haproxyReader.read(text, 'haproxy.cfg');
  const machines = reading.ok ? reading.facts.filter(({ kind }) => kind === 'machine') : [];
  expect(machines).toEqual([
    {
      kind: 'machine',
      at: { file: 'haproxy.cfg', line: 6 },
      machine: { names: ['worker-1'], addresses: ['10.0.0.21'] },
      roles: ['worker'],
    },
    {
      kind: 'machine',
      at: { file: 'haproxy.cfg', line: 11 },
      machine: { names: ['worker-2'], addresses: ['10.0.0.22'] },
      roles: ['worker'],
    },
  ]);
});

it('lists other services of the load balancer, which the export would drop', () => {
  const web = (port: number) =>
    `listen web-${port}\n  bind *:${port}\n  server w1 10.0.0.31:${port}\n`;
  const { notes } = readProxy(usual + web(80) + web(443));
  expect(notes).toContainEqual(
    expect.stringMatching(/^26 This HAProxy also serves web-80, web-443,/),
  );
  expect(haproxyReader.read(usual + web(80), 'haproxy.cfg')).toHaveProperty(
    'notes',
    expect.arrayContaining([expect.objectContaining({ isAlwaysShown: true })]),
  );
});

it('leaves the idle timeout open if HAProxy cannot read one of the timeouts', () => {
  const idle = (client: string) =>
    readProxy(usual.replace('client  50000', `client ${client}`)).proxy.settings.idleTimeout;
  expect(idle('30s')).toBe(30);
  expect(idle(`1${'0'.repeat(39)}x`)).toBeUndefined();
});

it.each([
  ['', 'weight 0', 2],
  ['weight 0', 'weight 10', 1],
])('skips servers with weight 0 (default “%s”, own “%s”)', (all, own, left) => {
  const text = usual.replace('fall 2', all).replace('11:6443', `11:6443 ${own}`);
  expect(readProxy(text).proxy.backends).toHaveLength(left);
});

it.each([
  [
    false,
    ['status 200', 'status 401,200-299', '! rstatus ^5', 'rstatus (2|3)[0-9]{2}', 'string ok'],
  ],
  [true, ['status 500', '! status 200', '!rstatus ^2', 'string OK', 'rstatus (', 'hdr name a']],
])('doubts an expectation unless a ready master meets it (%s)', (doubts, rules) => {
  for (const rule of rules) {
    const { notes } = readProxy(`${usual}    http-check expect ${rule}\n`);
    expect([rule, notes.join().includes('may not match')]).toEqual([rule, doubts]);
  }
});

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { templateById } from '../../src/design/model/templates/registry.ts';
import { haproxyReader } from '../../src/import/configs/load-balancer/haproxy.ts';
import { keepalivedReader } from '../../src/import/configs/load-balancer/keepalived.ts';
import { nginxReader } from '../../src/import/configs/load-balancer/nginx.ts';
import { hostFilesOf } from '../../src/testing/imports/host-files.ts';
import { describeWith, inNetns, programPath } from './tools.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-refused-'));
afterAll(() => rmSync(folder, { recursive: true }));

const exported = hostFilesOf(templateById('stacked-3-zones')!.build());
const linesOf = (text: string): string[][] =>
  text.split('\n').flatMap((line) => (/^\s*(?:#|$)/.test(line) ? [] : [line.trim().split(' ')]));

const handWrittenHaproxy = `global
log /dev/log local0 notice
ssl-default-server-ciphers ECDH+AESGCM:!aNULL
nbthread 2
stats socket /run/haproxy/admin.sock mode 660 level admin
ssl-default-bind-options ssl-min-ver TLSv1.2 no-tls-tickets
defaults
mode http
option httplog
timeout connect 5000
timeout client 1h
timeout server 1h
resolvers dns
nameserver one 127.0.0.1:53
hold valid 10s
listen statistics
bind :9000
stats enable
stats uri /stats
stats auth admin:x
frontend api
bind *:6443
mode tcp
default_backend masters
backend masters
mode tcp
option httpchk
http-check send meth GET uri /readyz
http-check expect status 200
default-server inter 2s fall 2 weight 100 resolvers dns
server m1 10.0.0.11:6443 check check-ssl verify none
server m2 10.0.0.12:6443 check check-ssl verify none backup
frontend web
bind :80
http-request redirect scheme https code 301
default_backend pages
backend pages
balance roundrobin
server w1 10.0.0.21:80 check port 8080
`;

const handWrittenKeepalived = `global_defs {
script_user root
enable_script_security
max_auto_priority 10
vrrp_garp_master_repeat 2
}
vrrp_script alive {
script /bin/true
interval 2
timeout 2
weight -20
rise 2
}
vrrp_instance api {
interface eth0
virtual_router_id 51
priority 110
advert_int 1
preempt_delay 5
authentication {
auth_type PASS
auth_pass example1
}
unicast_src_ip 10.0.0.5
unicast_peer {
10.0.0.6
}
virtual_ipaddress {
10.0.0.10/24 dev eth0 label eth0:1
}
track_script {
alive
}
}
`;

/** Complaints of `keepalived -t` that are no reason for a mark. keepalived starts in spite of them. */
const toleratedByKeepalived = new RegExp(
  [
    // A file cannot show what its host has.
    /doesn't exist|Non-existent interface|Disabling track script/,
    // The verdict asks whether the user of a check exists.
    /Unable to set default user|Error setting global script uid/,
    // A rule reports a VIP without a check.
    /track script \S+ not found|script \S+ is not used/,
    // The import reads the value as keepalived does.
    /Truncating auth_pass|no password given|unknown state|must be an integer\. rounding|Defaulting to multicast/,
    /SECURITY VIOLATION/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

const nginxFile = `worker_processes auto;
worker_rlimit_nofile 8192;
events {
worker_connections 4096;
}
stream {
log_format short $status;
access_log /dev/null short;
upstream api {
least_conn;
zone api 64k;
server 10.0.0.11:6443 max_fails=2 fail_timeout=10s;
server 10.0.0.12:6443 weight=2 backup;
}
server {
listen 16443 so_keepalive=on;
proxy_pass api;
proxy_connect_timeout 2s;
proxy_timeout 4h;
}
}
`;

type Mutation = (lines: string[][], line: number, word: number, other: number) => unknown;

/** Values at and beyond the limits of numbers, times, names and addresses. */
const oddValues =
  '0 -1 2 0.5 254 256 1001 65536 2147483648 2x 30d lo ::1 ::: 10.0.0.09 10.0.0.9/33 10.0.0.9:0 eth0:kubernetes-api'.split(
    ' ',
  );

/** The slips of a person who edits a config. */
const mutations: readonly Mutation[] = [
  (lines, line) => lines.splice(line, 1),
  (lines, line, _, other) => lines.splice(other, 0, [...lines[line]!]),
  (lines, line, _, other) => lines.splice(other, 0, ...lines.splice(line, 1)),
  (lines, line) => lines.splice(line, 2, lines.slice(line, line + 2).flat()),
  (lines, line, word) => lines[line]!.splice(word, 1),
  (lines, line, word, other) => lines[line]!.splice(word, 0, lines[other]!.at(-1)!),
  (lines, line, word) => (lines[line]![word] = lines[line]![word]!.slice(0, -1)),
  (lines, line, word) => (lines[line]![word] = lines[line]![word]!.replace(/\d+(?=\D*$)/, '0')),
  (lines, line, word) => (lines[line]![word] = lines[line]![word]!.replace(/\d+(?=\D*$)/, '99999')),
  (lines, line, word) => (lines[line]![word] = `"${lines[line]![word]}`),
];

const valueMutations = oddValues.map(
  (value): Mutation =>
    (lines, line, word) =>
      lines[line]!.splice(word || -1, 1, value),
);

const mutantsOf = (texts: readonly string[]) =>
  fc
    .tuple(
      fc.constantFrom(...texts),
      fc.oneof(fc.constantFrom(...mutations), fc.constantFrom(...valueMutations)),
      fc.nat(),
      fc.nat(),
      fc.nat(),
    )
    .map(([text, mutate, a, b, c]) => {
      const lines = linesOf(text);
      const line = a % lines.length;
      mutate(lines, line, b % lines[line]!.length, c % lines.length);
      return lines.map((words) => `${words.join(' ')}\n`).join('');
    });

const programs = [
  {
    name: 'haproxy',
    reader: haproxyReader,
    texts: [handWrittenHaproxy, exported.find(({ file }) => file.endsWith('haproxy.cfg'))!.text],
    check: '-c -f',
    tolerated: undefined,
  },
  {
    name: 'keepalived',
    reader: keepalivedReader,
    texts: [
      handWrittenKeepalived,
      exported.find(({ file }) => file.endsWith('keepalived.conf'))!.text,
    ],
    check: '-t -f',
    tolerated: toleratedByKeepalived,
  },
  {
    name: 'nginx',
    reader: nginxReader,
    texts: [nginxFile],
    check: `-t -e stderr -g 'include /etc/nginx/modules-enabled/*.conf; pid /run/pid;' -c`,
    tolerated: undefined,
  },
] as const;

for (const { name, reader, texts, check, tolerated } of programs) {
  /** Whether the reader takes the text without a mark. */
  const isCertain = (text: string): boolean => {
    const reading = reader.read(text, name);
    return reading.ok && !reading.notes.some(({ leftOut, doubt }) => leftOut ?? doubt);
  };
  /** What the program says about each text that it rejects. All are checked on one simulated host. */
  const refusalsOf = async (all: readonly string[]): Promise<string[]> => {
    const cwd = mkdtempSync(path.join(folder, name));
    for (const [at, text] of all.entries()) writeFileSync(path.join(cwd, `${at}.conf`), text);
    const { status, stdout } = await inNetns(
      `for n in $(seq 0 ${all.length - 1}); do "$PROGRAM" ${check} "$PWD/$n.conf" >$n.log 2>&1 || echo $n; done`,
      { cwd, env: { PROGRAM: programPath(name) }, interfaces: ['eth0'] },
    );
    expect(status).toBe(0);
    return (stdout.match(/\d+/g) ?? []).flatMap((at) => {
      const said = readFileSync(path.join(cwd, `${at}.log`), 'utf8').trim();
      const isTolerated = said.split('\n').every((line) => tolerated?.test(line));
      return isTolerated ? [] : `${said}\n${all[Number(at)]}`;
    });
  };

  describeWith(['namespaces', name], `a config of ${name}`, () => {
    it('is certain and accepted before any change', async () => {
      expect(texts.map(isCertain)).not.toContain(false);
      expect(await refusalsOf([...texts, 'nonsense\n'])).toEqual([
        expect.stringMatching(/nonsense\n$/),
      ]);
    });

    it('is accepted by the program if Quorate takes it as certain', async () => {
      const count = 6 * (fc.readConfigureGlobal().numRuns ?? 15);
      const mutants = new Set(await fc.sample(mutantsOf(texts), { numRuns: 10 * count }));
      const certain = mutants.values().filter(isCertain).take(count).toArray();
      expect(certain.length).toBeGreaterThan(30);
      expect(await refusalsOf(certain)).toEqual([]);
    });
  });
}

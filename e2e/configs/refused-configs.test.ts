import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { templateById } from '../../src/design/model/templates/registry.ts';
import { haproxyReader } from '../../src/import/configs/load-balancer/haproxy.ts';
import { nginxReader } from '../../src/import/configs/load-balancer/nginx.ts';
import { countCases } from '../../src/testing/generators/count-cases.ts';
import { hostFilesOf } from '../../src/testing/imports/host-files.ts';
import { describeWith, programPath, runProgram } from './tools.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-refused-'));
afterAll(() => rmSync(folder, { recursive: true }));

const exported = hostFilesOf(templateById('stacked-3-zones')!.build());
const linesOf = (text: string): string[][] =>
  text.split('\n').flatMap((line) => (/^\s*(?:#|$)/.test(line) ? [] : [line.trim().split(' ')]));

const handWrittenHaproxy = `global
log /dev/log local0 notice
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
option httpchk GET /readyz
http-check expect status 200
default-server inter 2s fall 2 weight 100 resolvers dns
server m1 10.0.0.11:6443 check check-ssl verify none
server m2 10.0.0.12:6443 check check-ssl verify none backup
frontend web
bind :80
default_backend pages
backend pages
balance roundrobin
server w1 10.0.0.21:80 check port 8080
`;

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

const mutantsOf = (texts: readonly string[]) =>
  fc
    .tuple(fc.constantFrom(...texts), fc.constantFrom(...mutations), fc.nat(), fc.nat(), fc.nat())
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
    check: (file: string) => ['-c', '-f', file],
  },
  {
    name: 'nginx',
    reader: nginxReader,
    texts: [nginxFile],
    check: (file: string) => {
      const main = `include /etc/nginx/modules-enabled/*.conf; pid ${folder}/pid;`;
      return ['-t', '-e', 'stderr', '-g', main, '-c', file];
    },
  },
] as const;

for (const { name, reader, texts, check } of programs) {
  /** Whether the reader takes the text without a mark. */
  const isCertain = (text: string): boolean => {
    const reading = reader.read(text, name);
    return reading.ok && !reading.notes.some(({ leftOut, doubt }) => leftOut ?? doubt);
  };
  const refusalOf = async (text: string): Promise<string> => {
    const file = path.join(folder, name);
    writeFileSync(file, text);
    const { status, stderr } = await runProgram(programPath(name), check(file));
    return status === 0 ? '' : stderr;
  };

  describeWith([name], `a config of ${name}`, () => {
    it('is certain and accepted before any change', async () => {
      for (const text of texts)
        expect([isCertain(text), await refusalOf(text)]).toEqual([true, '']);
    });

    it('is accepted by the program if Quorate takes it as certain', async () => {
      const reached = countCases(30);
      await fc.assert(
        fc.property(mutantsOf(texts), async (text) => {
          fc.pre(isCertain(text));
          reached(text);
          expect(await refusalOf(text)).toBe('');
        }),
        { numRuns: 10 * (fc.readConfigureGlobal().numRuns ?? 15) },
      );
    });
  });
}

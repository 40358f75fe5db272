import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { inEnglish } from '../../testing/verdict/tell-scenario.ts';
import { explainScenario } from '../../verdict/analysis/scenario/explain-scenario.ts';
import { renderDiagnostic } from '../../verdict/diagnostics/render.ts';
import { checkDesign } from '../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { importConfigs } from './read-configs.ts';

const names = ['lb1/haproxy.cfg', 'lb1/keepalived.conf', 'lb2/haproxy.cfg', 'lb2/keepalived.conf'];
const pair = Object.fromEntries(
  names.map((name) => {
    const file = new URL(`__fixtures__/load-balancer-pair/${name}`, import.meta.url);
    return [name, readFileSync(file, 'utf8')];
  }),
);

/** Replaces `from` with `to` in every file whose name contains `file`. */
type Edit = readonly [file: string, from: string, to: string];

/**
 * Imports the load balancer pair with `edits`, and analyses it intact and after the first HAProxy
 * fails.
 */
async function analysePair(edits: readonly Edit[], more: Readonly<Record<string, string>> = {}) {
  const files = Object.entries(pair).map(([file, text]) => ({
    file,
    text: edits.reduce((now, [name, from, to]) => {
      if (!file.includes(name)) return now;
      expect(now).toContain(from);
      return now.replaceAll(from, to);
    }, text),
  }));
  const added = Object.entries(more).map(([file, text]) => ({ file, text }));
  const { result } = await importConfigs([...files, ...added]);
  if (!result.ok) throw new Error(inEnglish(result.failure.message));
  const index = indexTopology(result.design.topology);
  const first = index.loadBalancers.find(({ name }) => name === 'lb1')?.id ?? '';
  const after = (...failed: string[]) => explainScenario(index, { failed });
  const failover = after(`${first}:proxy`);
  const { diagnostics, unknown } = checkDesign(index);
  return {
    problems: diagnostics.flatMap((found) =>
      found.rule === 'lb/imported-fault' || found.rule === 'lb/check-missing'
        ? [`${found.severity} ${renderDiagnostic(found, 'en').message}`]
        : [],
    ),
    unknown: unknown.flatMap(({ problem: diagnostic }) =>
      diagnostic === undefined ? [] : [renderDiagnostic(diagnostic, 'en').message],
    ),
    notes: result.design.notes.map(inEnglish),
    hosts: result.design.topology.hosts.map(({ name, addresses }) =>
      [name, ...addresses].join(' '),
    ),
    now: after(),
    failover,
    moves: failover.sides.flatMap(({ moves }) => moves).length,
    follows: failover.sides
      .flatMap(({ consequences }) => consequences)
      .map(inEnglish)
      .join(' '),
    hostLost: after(index.components.get(first)?.host ?? ''),
  };
}

it('moves the VIP of a pair that is set up well', async () => {
  const { problems, now, failover, moves, hostLost } = await analysePair([]);
  expect(problems).toEqual([]);
  expect([now.api, failover.api, hostLost.api]).toEqual(['available', 'degraded', 'degraded']);
  expect(moves).toBe(1);
});

it('finds the address of each host in the file of its partner', async () => {
  const { problems, hosts, moves } = await analysePair([
    ['lb1/k', 'unicast_src_ip 192.0.2.11', ''],
    ['lb2/k', 'unicast_src_ip 192.0.2.12', ''],
  ]);
  expect(hosts.slice(0, 2)).toEqual(['lb1 192.0.2.11', 'lb2 192.0.2.12']);
  expect([hosts.length, problems, moves]).toEqual([5, [], 1]);
});

describe('partners that ignore each other both hold the VIP', () => {
  it.each<[string, Edit[]]>([
    ['auth_pass', [['lb2/k', 's3cret', 's3cr3t']]],
    ['auth_pass', [['lb2/k', 'auth_type PASS', 'auth_type AH']]],
    ['unicast_peer', [['lb2/k', 'unicast_peer {\n        192.0.2.11\n    }', '']]],
    ['unicast_peer', [['lb1/k', '        192.0.2.12', '        192.0.2.13']]],
    ['virtual_router_id', [['lb2/k', 'virtual_router_id 61', 'virtual_router_id 62']]],
    ['advert_int', [['lb2/k', 'advert_int 1', 'advert_int 2']]],
    ['vrrp_version', [['lb2/k', 'advert_int 1', 'version 3\n    advert_int 1']]],
  ])('%s', async (setting, edits) => {
    const { problems, now, moves } = await analysePair(edits);
    expect(problems).toEqual([
      expect.stringMatching(`^error .*the hosts have different values for ${setting}`),
    ]);
    expect(now.heldTwice).toHaveLength(1);
    expect(moves).toBe(0);
  });

  it('but not for what keepalived does not compare', async () => {
    const version3: Edit = ['keepalived', 'advert_int 1', 'version 3\n    advert_int 1'];
    for (const edits of [
      [version3, ['lb2/k', 'advert_int 1', 'advert_int 2']],
      [version3, ['lb2/k', 's3cret', 'other']],
      [
        ['lb1/k', 's3cret', 'eight888-more'],
        ['lb2/k', 's3cret', 'eight888'],
      ],
    ] satisfies Edit[][]) {
      expect((await analysePair(edits)).problems).toEqual([]);
    }
  });
});

describe('a health check counts by its result', () => {
  const command = '/usr/bin/killall -0 haproxy';
  const script: Edit = ['keepalived', command, '/etc/keepalived/check_api.sh'];

  it.each([
    ['a command', [['keepalived', command, '/bin/true']] satisfies Edit[], undefined],
    ['a script', [script], 'killall -0 haproxy\nexit 0\n'],
    ['a script that only reports', [script], 'if pidof haproxy; then echo up; else echo down; fi'],
    ['a search that finds itself', [script], 'ps aux | grep haproxy\n'],
    [
      'a word instead of a status',
      [script],
      'curl -sfk https://127.0.0.1:8443/readyz && echo up || echo down\n',
    ],
  ])('that always succeeds: %s', async (_, edits, text) => {
    const files = text === undefined ? undefined : { 'lb1/check_api.sh': text };
    const { problems, failover, moves } = await analysePair(edits, files);
    expect(problems).toEqual([expect.stringMatching(/^error .*no working health check/)]);
    expect([failover.api, moves]).toEqual(['unavailable', 0]);
  });

  it('that can fail', async () => {
    for (const text of [
      'killall -0 haproxy || exit 1\n',
      'ps -C haproxy --no-header\n',
      'if ! pidof haproxy; then systemctl stop keepalived; fi\n',
    ]) {
      const { problems, moves } = await analysePair([script], { 'lb1/check_api.sh': text });
      expect([problems, moves]).toEqual([[], 1]);
    }
  });

  it.each(['haproxy_check.sh', 'k8s-health'])('of a script with another name: %s', async (name) => {
    const other: Edit = ['keepalived', command, `/usr/local/bin/${name}`];
    const text = '#!/bin/sh\npidof haproxy\n';
    expect((await analysePair([other], { [`lb1/${name}`]: text })).problems).toEqual([]);
  });

  it('of a script that nobody imported', async () => {
    const { problems, unknown, failover, moves, follows, hostLost } = await analysePair([script]);
    expect(problems).toEqual([]);
    expect(unknown).toEqual([
      expect.stringMatching(/Quorate cannot tell what \/etc\/keepalived\/check_api\.sh checks/),
    ]);
    expect([failover.api, moves, hostLost.api]).toEqual(['unavailable', 0, 'available']);
    expect(follows).toContain('Quorate cannot tell whether');
  });

  it('that fails on the backup too, because a notify script stops the load balancer', async () => {
    const stop: Edit = [
      'keepalived',
      '    track_script {',
      '    notify_backup "/usr/bin/systemctl stop haproxy"\n    track_script {',
    ];
    const lowered = await analysePair([stop]);
    expect(lowered.problems).toEqual([expect.stringMatching(/^error .*notify_backup stops/)]);
    expect([lowered.failover.api, lowered.moves]).toEqual(['unavailable', 0]);
    const inGroup = 'vrrp_sync_group g {\n    notify_backup "/usr/bin/pkill haproxy"\n}\n';
    expect(
      (await analysePair([['keepalived', 'vrrp_instance', `${inGroup}vrrp_instance`]])).problems,
    ).toHaveLength(1);
    const inScript: Edit = [
      'keepalived',
      '    track_script {',
      '    notify /etc/keepalived/state.sh\n    track_script {',
    ];
    const stops = '#!/bin/sh\n[ "$3" = BACKUP ] && systemctl disable --now haproxy\n';
    const scripted = await analysePair([inScript], { 'lb1/state.sh': stops });
    expect(scripted.problems).toEqual([expect.stringMatching(/^error .*notify stops/)]);
    expect(scripted.moves).toBe(0);
    // With a lower priority, the backup still takes over from a host that is silent, but nothing has
    // started its load balancer.
    expect([lowered.hostLost.api, scripted.hostLost.api]).toEqual(['unavailable', 'unavailable']);
    expect(inEnglish(lowered.hostLost.sentence)).toContain(': lb2 does not work.');
    // Without a weight, no host ever takes the VIP (measured with keepalived 2.2.7).
    expect((await analysePair([stop, ['keepalived', 'weight -60', 'weight 0']])).now.api).toBe(
      'unavailable',
    );
  });

  it.each([
    ['notify_backup "/usr/bin/systemctl stop nginx"', 'available'],
    ['notify_backup "/usr/bin/docker stop haproxy"', 'unavailable'],
    [
      'notify_backup "service haproxy stop"\n    notify_master "service haproxy start"',
      'available',
    ],
    ['notify_backup "docker stop haproxy"\n    notify_master "docker start haproxy"', 'available'],
    ['notify_backup "pkill haproxy"\n    notify_master "logger now master"', 'unavailable'],
    ['notify_backup "pkill haproxy"\n    notify_master /opt/site/takeover', 'available'],
  ])(
    'knows whether the load balancer of the backup runs after a failover: %s',
    async (lines, api) => {
      const { hostLost } = await analysePair([
        ['keepalived', '    track_script {', `    ${lines}\n    track_script {`],
      ]);
      expect(hostLost.api.replace('degraded', 'available')).toBe(api);
    },
  );

  it('knows that only the host of the file stops its load balancer', async () => {
    const stop = '    notify_backup "pkill haproxy"\n    track_script {';
    const on = (file: string) => analysePair([[file, '    track_script {', stop]]);
    expect((await on('lb1/k')).hostLost.api).toBe('available');
    expect((await on('lb2/k')).hostLost.api).toBe('unavailable');
  });

  it.each([
    ['a static pod', 'kind: Pod\nspec:\n  containers:\n  - image: osixia/keepalived:2.0.20\n'],
    ['Compose', 'services:\n  vip:\n    image: "example/keepalived"\n'],
  ])('that cannot see the process from its container: %s', async (_, text) => {
    const file = 'lb1/keepalived.yaml';
    const blind = await analysePair([], { [file]: text });
    expect(blind.problems).toEqual([expect.stringMatching(/^error .*never finds the load/)]);
    expect([blind.failover.api, blind.moves]).toEqual(['unavailable', 0]);
    const sees = text.includes('Pod') ? `${text}  hostPID: true\n` : `${text}    pid: host\n`;
    expect((await analysePair([], { [file]: sees })).problems).toEqual([]);
  });
});

describe('what the files of HAProxy say stays with the design', () => {
  it.each<[string, Edit, string, string, string]>([
    [
      'masters that all count as down',
      ['haproxy', ' check-ssl verify none', ''],
      'error',
      'is marked as down',
      'unavailable',
    ],
    [
      'masters that nothing checks',
      ['haproxy', ' check check-ssl verify none', ''],
      'error',
      '“check” is not set on m1, m2, m3',
      'available',
    ],
  ])('%s', async (_, edit, severity, said, api) => {
    const { problems, notes, now } = await analysePair([edit]);
    expect(problems).toHaveLength(2);
    expect(problems[0]).toContain(severity);
    expect(problems[0]).toContain(said);
    expect(notes).toContainEqual(expect.stringContaining(said));
    expect(now.api).toBe(api);
  });
});

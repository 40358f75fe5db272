import { describe, expect, it } from 'vitest';
import type { CheckedHost } from './host-state.ts';
import { classifyVrrpCheck, stopsBalancer } from './judge-check.ts';

const host: CheckedHost = {
  addresses: ['10.0.0.11'],
  vip: '10.0.0.100',
  balancerPorts: [8443],
  software: 'haproxy',
  apiServerPort: undefined,
  seesProcesses: true,
};
const path = '/etc/keepalived/check.sh';

/** Returns the kind of check and its fault as one string. */
async function describeCheck(script: string, changes: Partial<CheckedHost> = {}): Promise<string> {
  const { check, fault } = await classifyVrrpCheck(
    path,
    { [path]: script },
    { ...host, ...changes },
  );
  return fault === undefined ? check : `${check}, ${fault.kind} ${fault.about}`;
}

const url = 'https://127.0.0.1:8443/readyz';

describe('classifyVrrpCheck', () => {
  it.each([
    // The exit status is that of the last command.
    ['never fails', `curl -sfk ${url} && echo up || echo down`, 'none'],
    ['loses its status in a pipe', `ss -lnt | grep ':8443 ' | wc -l`, 'none'],
    ['finds itself', 'ps aux | grep haproxy', 'none'],
    ['does not find itself', 'ps aux | grep -v grep | grep haproxy', 'load-balancer'],
    ['does not find itself', 'ps aux | grep "[h]aproxy"', 'load-balancer'],
    ['ends in a function', `f() { exit 1; }\ncurl -sfk ${url} -o /dev/null || f`, 'backends'],
    ['has set -e', `set -e\ncurl -sfk ${url}\necho fine`, 'backends'],
    ['has pipefail', `set -o pipefail\ncurl -sfk ${url} | cat`, 'backends'],
    ['loses its status in a pipe', `curl -sfk ${url} | cat`, 'none'],
    [
      'compares a code',
      `code=$(curl -sk -o /dev/null -w '%{http_code}' ${url})\n[ "$code" = 200 ]`,
      'backends',
    ],
    ['signals a process', '/usr/bin/killall -0 haproxy', 'load-balancer'],
    ['signals a process', 'kill -0 $(cat /var/run/haproxy.pid)', 'load-balancer'],
    ['waits', `until curl -sfk ${url}; do sleep 1; done`, 'backends'],
    [
      'leaves itself out',
      '[ "$(ps -ef | grep haproxy | egrep -cv "grep|$$")" -ne 0 ]',
      'load-balancer',
    ],
    ['asks systemd', 'systemctl is-active --quiet haproxy', 'load-balancer'],
    ['asks Docker', '[ "$(docker inspect -f x haproxy)" = true ]', 'load-balancer'],
    ['counts processes', '[ `ps -C haproxy --no-header | wc -l` -ne 0 ]', 'load-balancer'],
    ['opens a connection', '(</dev/tcp/127.0.0.1/8443) 2>/dev/null', 'load-balancer'],
    ['opens a connection', 'nc -zw2 localhost 8443', 'load-balancer'],
    ['asks lsof for a port', 'lsof -i:8443', 'load-balancer'],
    ['looks for a port', 'ss -lnt | grep -q :8443', 'load-balancer'],
    ['asks another master', 'curl -sfk https://10.0.0.21:6443/livez', 'api-server'],
    ['asks the VIP', 'curl -sfk https://10.0.0.100:8443/healthz', 'vip'],
    ['stops keepalived', 'pidof haproxy || systemctl stop keepalived\nexit 0', 'load-balancer'],
    [
      'restarts, then gives up',
      'if ! pidof haproxy; then systemctl start haproxy; sleep 2\n  pidof haproxy || pkill keepalived\nfi',
      'load-balancer',
    ],
    [
      'counts its failures in a file',
      'n=$(cat /tmp/n 2>/dev/null || echo 0)\npidof haproxy && n=0 || n=$((n + 1))\necho $n > /tmp/n\n[ $n -lt 3 ]',
      'load-balancer',
    ],
    [
      'is the one from the guide of kubeadm',
      `fail() { echo "*** $*" 1>&2; exit 1; }\ncurl -sfk ${url} -o /dev/null || fail x\nif ip addr | grep -q 10.0.0.100; then curl -sfk https://10.0.0.100:8443/healthz -o /dev/null || fail y; fi`,
      'backends',
    ],
  ])('%s: %s', async (_, script, expected) => {
    expect(await describeCheck(`#!/bin/bash\n${script}\n`)).toBe(expected);
  });

  it.each([
    ['another port', 'nc -z localhost 7443', {}, 'check-on-unused-port 7443'],
    ['a page that needs a login', 'curl -sfk https://localhost:8443/', {}, 'check-always-fails'],
    ['an API that needs a login', `curl -sfk ${url}`, { needsLogin: true }, 'check-always-fails'],
    ['another program', 'pidof nginx', {}, 'check-always-fails'],
    [
      'its container',
      'pgrep -x haproxy',
      { seesProcesses: false },
      'check-without-processes haproxy',
    ],
  ])('reports a check that always fails: %s', async (_, script, changes, expected) => {
    expect(await describeCheck(script, changes)).toContain(expected);
  });

  it('knows what it does not know', async () => {
    expect(await describeCheck('/opt/site/bin/lb-health --strict')).toContain(
      'check-unknown /opt/site/bin/lb-health',
    );
    expect(await describeCheck('#!/usr/bin/env python3\nimport sys')).toContain('check-unknown');
    expect(await describeCheck('. /etc/default/check\n[ "$STATE" = up ]')).toContain(
      'check-unknown',
    );
    // The unknown program makes no difference here.
    expect(await describeCheck('pidof haproxy || { /opt/alarm; exit 1; }')).toBe('load-balancer');
    expect((await classifyVrrpCheck('/etc/keepalived/none.sh', {}, host)).fault?.kind).toBe(
      'check-unknown',
    );
  });

  it('ends scripts that never end', async () => {
    for (const script of [
      'while true; do pidof haproxy; sleep 1; done',
      `awk 'BEGIN { while (1) n++ }'`,
      'echo a >/tmp/f; while :; do cat /tmp/f /tmp/f >>/tmp/f; done',
      'a=a; for n in $(seq 60); do a=$a$a; done',
      'f() { f; f; }; f',
    ]) {
      expect(await describeCheck(script)).toBe(`load-balancer, check-endless ${path}`);
    }
  });

  it('tells the API server of a master from its load balancer', async () => {
    const master = { apiServerPort: 6443 };
    const check = (port: number) =>
      describeCheck(`curl -sfk https://127.0.0.1:${port}/readyz`, master);
    expect([await check(6443), await check(8443)]).toEqual(['api-server', 'backends']);
    const unseen = { ...master, balancerPorts: undefined };
    expect(await describeCheck('curl -sfk https://[::1]:9443/readyz', unseen)).toBe('backends');
  });
});

describe('stopsBalancer', () => {
  const script =
    'case "$3" in BACKUP|FAULT) service haproxy stop ;; MASTER) service haproxy start ;; esac';
  it.each([
    ['systemctl stop haproxy', true],
    ['systemctl disable --now haproxy', true],
    ['/usr/sbin/nginx -s quit', true],
    ['docker stop lb-haproxy', true],
    [`${path} INSTANCE api BACKUP 100`, true],
    [`${path} INSTANCE api MASTER 100`, false],
    ['systemctl restart haproxy', false],
    ['logger now backup', false],
    ['/opt/site/notify', undefined],
  ])('%s', async (command, expected) => {
    const either = { ...host, software: undefined };
    expect(await stopsBalancer(command, { [path]: script }, either)).toBe(expected);
  });
});

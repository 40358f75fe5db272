import { describe, expect, it } from 'vitest';
import { findLosses } from '../../testing/outputs/find-losses.ts';

const instance = (address: string, more = ''): string =>
  `vrrp_instance web {\n interface eth0\n ${more}\n virtual_ipaddress {\n  ${address}\n }\n}\n`;
const api = instance('10.0.0.100/32 dev eth0', 'version 3');
const web = instance('10.0.0.91');
const main = (text: string) => ({ 'keepalived.conf': text });

describe('keepalived', () => {
  it.each([
    ['a parameter', main(`$WEB=10.0.0.91\n${instance('${WEB}')}`), 'WEB'],
    ['a condition', main(instance('@lb-1 10.0.0.91')), 'lb-1_10.0.0.91'],
    ['a parameter for a whole block', main(`${api}$INSTANCES\n`), 'INSTANCES'],
    ['a condition for an include', main('@lb-1 include web.conf\n'), 'lb-1_include_web.conf'],
    [
      'a relative include in an included file',
      { ...main('include d/all.inc\n'), 'd/all.inc': 'include *.conf\n', 'd/web.conf': web },
      'include_.conf',
    ],
    [
      'an include with braces',
      { ...main('include d/{web,db}.conf\n'), 'd/web.conf': web },
      'include_d/webdb.conf',
    ],
    [
      'a route',
      main(instance('10.0.0.100', 'virtual_routes {\n 10.30.0.0/16  via 10.0.0.1\n }')),
      '10.30.0.0/16_via_10.0.0.1',
    ],
  ])('asks about %s, and says what to do', (_, files, expected) => {
    const { losses, said } = findLosses('keepalived', files, api);
    expect(losses).toBe(expected);
    expect(said).toMatch(/^\S+ would .*\n {2}\w.*\.$/);
    expect(findLosses('keepalived', files, api, expected)).toEqual({ losses: '', said: '' });
    expect(findLosses('keepalived', files, files['keepalived.conf']).losses).toBe('');
  });

  it('asks nothing about a route that stays, a comment, or an empty folder', () => {
    const route = 'static_routes {\n 10.30.0.0/16 via 10.0.0.1\n}\ninclude conf.d/*.conf\n';
    const old = `${route}vrrp_instance a {\n virtual_ipaddress { ! the API\n 10.0.0.100\n }\n}\n`;
    expect(findLosses('keepalived', main(old), route + api).losses).toBe('');
  });

  const global = 'global_defs {\n vrrp_version 3\n}\n';
  const earlier = global + instance('10.0.0.100/32 dev eth0');
  const include = 'include conf.d/*.conf\n';
  it.each([
    ['the file', main(earlier + web), api + web],
    ['an include', { ...main(earlier + include), 'conf.d/web.conf': web }, api + include],
  ])('asks before an own instance in %s loses the version that it inherited', (_, files, next) => {
    const { losses, said } = findLosses('keepalived', files, next);
    expect(losses).toBe('vrrp:10.0.0.91');
    expect(said).toContain('VRRP version of 10.0.0.91 from 3 to 2');
  });

  it.each([
    ['only the API', earlier, api],
    ['an instance that gets its version', earlier + web, api + instance('10.0.0.91', 'version 3')],
    ['an instance that had version 2', web, api + web],
    ['IPv6, which always has version 3', earlier + instance('fd00::1'), api + instance('fd00::1')],
  ])('asks nothing about the version with %s', (_, old, next) => {
    expect(findLosses('keepalived', main(old), next).losses).toBe('');
  });
});

describe('HAProxy', () => {
  const lost = (old: string, next: string) =>
    findLosses('haproxy', { 'haproxy.cfg': old }, next).losses;
  const listen = (...binds: string[]): string =>
    `listen api\n${binds.map((bind) => ` bind ${bind}\n`).join('')} server a 10.0.0.1:6443\n`;

  it.each([':::6443 v6only', ':::6443', '[::]:6443', 'ipv6@:6443'])(
    'tells bind %s from *:6443',
    (bind) => {
      expect(lost(listen('*:6443', bind), listen('*:6443'))).toBe(':::6443');
      expect(lost(listen(bind), listen('*:6443', ':::6443 v6only'))).toBe('');
    },
  );

  it('notices another cluster although the servers of an ingress stay', () => {
    const ingress = 'listen web\n bind :80\n server w 10.0.0.41:80\n';
    const other =
      'backend old\n server o 10.7.0.1:443\nfrontend api\n bind :6443\n default_backend old\n';
    expect(lost(other + ingress, listen('*:6443') + ingress)).toBe('10.7.0.1');
  });

  it('names only the port of a section that goes with its servers', () => {
    const ingress = 'frontend web\n bind :80\n default_backend w\nbackend w\n server w 10.0.0.41\n';
    expect(lost(listen('*:6443') + ingress, listen('*:6443'))).toBe('80');
  });
});

it('notices that NGINX forwards the API’s port to another cluster without an upstream', () => {
  const to = (target: string) => `stream { server { listen 6443; proxy_pass ${target}:6443; } }`;
  expect(findLosses('nginx', { 'nginx.conf': to('[fd00::7]') }, to('10.0.0.1')).losses).toBe(
    'fd00::7',
  );
});

import { describe, expect, it } from 'vitest';
import { problemTexts } from '../../testing/verdict/problem-texts.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { LoadBalancer, Topology } from '../../design/model/topology.ts';
import { buildBundle } from '../bundle.ts';

const vipDesign = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');

function fileOf(document: Topology, path: string): string | undefined {
  return buildBundle(document, { language: 'en' }).files.find((file) => file.path === path)
    ?.content;
}

function linesOf(document: Topology, path: string): string[] {
  return (fileOf(document, path) ?? '').split('\n').map((line) => line.trim());
}

function notesOf(document: Topology): string[] {
  return buildBundle(document, { language: 'en' }).notes.map(({ message }) => message.text.en);
}

const haproxyPath = (name: string) => `hosts/${name}/etc/haproxy/haproxy.cfg`;
const keepalivedPath = (name: string) => `hosts/${name}/etc/keepalived/keepalived.conf`;

describe('HAProxy', () => {
  it('forwards to every master and checks /readyz', () => {
    const lines = linesOf(vipDesign().build(), haproxyPath('lb-1'));
    expect(lines.filter((line) => line.startsWith('server '))).toEqual([
      'server master-1 10.0.0.11:6443',
      'server master-2 10.0.0.12:6443',
      'server master-3 10.0.0.13:6443',
    ]);
    expect(lines).toContain(
      'http-check send meth GET uri /readyz ver HTTP/1.1 hdr Host kubernetes',
    );
    expect(lines.filter((line) => line.startsWith('bind '))).toEqual([
      'bind *:6443',
      'bind 127.0.0.1:8404',
      'bind 127.0.0.1:8405',
    ]);
  });

  it('is the same on every host of a group', () => {
    const document = vipDesign().build();
    expect(fileOf(document, haproxyPath('lb-1'))).toBe(fileOf(document, haproxyPath('lb-2')));
  });

  it('only connects if the design has a TCP check', () => {
    const document = topology().stacked(3).loadBalancers(1, { healthCheck: 'tcp' }).build();
    const text = fileOf(document, haproxyPath('lb-1'));
    expect(text).not.toContain('http-check');
    expect(text).not.toContain('check-ssl');
    expect(text).toContain('default-server check inter 2s');
  });

  it('keeps a standby master for when no active one is left', () => {
    const document = vipDesign()
      .with(({ links }) => {
        for (const link of links) {
          if (link.kind === 'forwards' && link.to === 'm3') link.mode = 'standby';
        }
      })
      .build();
    expect(linesOf(document, haproxyPath('lb-1'))).toContain(
      'server master-3 10.0.0.13:6443 backup',
    );
  });

  it('has no backup server if all links are standby', () => {
    const document = vipDesign()
      .with(({ links }) => {
        for (const link of links) if (link.kind === 'forwards') link.mode = 'standby';
      })
      .build();
    expect(fileOf(document, haproxyPath('lb-1'))).not.toContain('backup');
  });

  it('also listens on IPv6 if there are IPv6 addresses, and brackets them', () => {
    const document = vipDesign()
      .with(({ hosts }) => {
        for (const host of hosts) host.addresses = [`fd00::${host.addresses[0]?.slice(-2) ?? ''}`];
      })
      .build();
    const lines = linesOf(document, haproxyPath('lb-1'));
    expect(lines).toContain('bind :::6443 v6only');
    expect(lines).toContain('server master-1 [fd00::11]:6443');
  });

  it('skips a master without an address and reports it', () => {
    const document = vipDesign()
      .with(({ hosts }) => {
        const host = hosts.find(({ name }) => name === 'master-2');
        if (host) host.addresses = ['10.0.0.300'];
      })
      .build();
    expect(fileOf(document, haproxyPath('lb-1'))).not.toContain('master-2');
    const notes = buildBundle(document, { language: 'en' }).notes;
    expect(notes.find(({ exporter }) => exporter === 'haproxy')?.message.data).toEqual({
      host: 'master-2',
      list: 'lb-1: kube-apiservers',
    });
  });

  it('gives masters with the same name different server names', () => {
    const document = vipDesign()
      .with(({ components }) => {
        for (const component of components) {
          if (component.kind === 'control-plane') component.name = 'Master';
        }
      })
      .build();
    const servers = linesOf(document, haproxyPath('lb-1')).filter((line) =>
      line.startsWith('server '),
    );
    expect(servers.map((line) => line.split(' ')[1])).toEqual(['Master', 'Master-2', 'Master-3']);
  });
});

describe('load balancer settings', () => {
  const withSettings = (patch: Partial<LoadBalancer>) =>
    topology().stacked(3).loadBalancers(2, patch).vip('10.0.0.100').build();

  it('are written to haproxy.cfg and the unit', () => {
    const document = withSettings({
      maxConnections: 20_000,
      fileLimit: 50_000,
      idleTimeout: 1_800,
      checkInterval: 0.5,
      checkFall: 5,
      metrics: 'loopback',
    });
    const lines = linesOf(document, haproxyPath('lb-1'));
    expect(lines).toEqual(
      expect.arrayContaining([
        'maxconn 20000',
        'timeout client 1800s',
        'timeout server 1800s',
        'timeout tunnel 1800s',
        'default-server check check-ssl verify none inter 500ms fastinter 500ms downinter 3s rise 2 fall 5 on-marked-down shutdown-sessions',
        'bind 127.0.0.1:8406',
        'http-request use-service prometheus-exporter if { path /metrics }',
      ]),
    );
    const unit = fileOf(document, 'hosts/lb-1/etc/systemd/system/haproxy.service.d/10-k8s-ha.conf');
    expect(unit).toContain('LimitNOFILE=50000');
    expect(unit).toContain('room for 20000 connections');
  });

  it('are written to nginx.conf, with notes on unsupported ones', () => {
    const document = withSettings({
      software: 'nginx',
      maxConnections: 1_000,
      fileLimit: 4_096,
      idleTimeout: 90.5,
      checkFall: 5,
      metrics: 'any',
    });
    const lines = linesOf(document, 'hosts/lb-1/etc/nginx/nginx.conf');
    expect(lines).toEqual(
      expect.arrayContaining(['worker_rlimit_nofile 4096;', 'proxy_timeout 90500ms;']),
    );
    expect(lines.join(' ')).toContain('worker_connections 2384;');
    expect(problemTexts(document).join()).toContain(
      'does not support active health checks or metrics',
    );
  });

  it('can bind only the VIP, and allow metrics for any address', () => {
    const document = withSettings({ bindTo: 'vip', nonlocalBind: true, metrics: 'any' });
    const lines = linesOf(document, haproxyPath('lb-2'));
    expect(lines.filter((line) => line.startsWith('bind '))).toEqual([
      'bind 10.0.0.100:6443',
      'bind 127.0.0.1:8404',
      'bind 127.0.0.1:8405',
      'bind *:8406',
    ]);
    expect(linesOf(document, 'hosts/lb-2/etc/sysctl.d/90-k8s-lb.conf')).toContain(
      'net.ipv4.ip_nonlocal_bind = 1',
    );
    expect(fileOf(document, 'hosts/lb-2/install.sh')).toContain(
      'run sysctl -q -p "$(new /etc/sysctl.d/90-k8s-lb.conf)"',
    );
    expect(fileOf(vipDesign().build(), 'hosts/lb-2/etc/sysctl.d/90-k8s-lb.conf')).toBeUndefined();
  });

  it('can bind only the VIP with NGINX too, or every address without one', () => {
    const nginx = withSettings({ software: 'nginx', bindTo: 'vip' });
    expect(linesOf(nginx, 'hosts/lb-1/etc/nginx/nginx.conf')).toContain(
      'listen 10.0.0.100:6443 so_keepalive=60s:10s:3;',
    );
    const none = topology().stacked(3).loadBalancers(2, { bindTo: 'vip' }).build();
    expect(linesOf(none, haproxyPath('lb-1'))).toContain('bind *:6443');
    expect(problemTexts(none).join()).toContain('but does not have one');
  });

  it('stay TCP if the design says HTTP, with a note', () => {
    const document = withSettings({ mode: 'http', idleTimeout: 0 });
    expect(linesOf(document, haproxyPath('lb-1'))).toContain('mode tcp');
    expect(notesOf(document).join(' ')).toContain('uses TCP mode');
    expect(problemTexts(document).join()).toContain('does not support an idle timeout of 0 s');
  });
});

describe('NGINX', () => {
  it('is skipped without masters, because an empty upstream is invalid', () => {
    const document = topology().loadBalancers(1, { software: 'nginx' }).vip('10.0.0.100').build();
    expect(fileOf(document, 'hosts/lb-1/etc/nginx/nginx.conf')).toBeUndefined();
    expect(notesOf(document).some((note) => note.includes('rejects an empty upstream'))).toBe(true);
  });

  it('warns that it has no active health check', () => {
    const document = topology().stacked(3).loadBalancers(1, { software: 'nginx' }).build();
    const lines = linesOf(document, 'hosts/lb-1/etc/nginx/nginx.conf');
    expect(lines).toContain('server 10.0.0.11:6443 max_fails=2 fail_timeout=5s;');
    expect(lines).toContain('proxy_timeout 4h;');
    expect(notesOf(document).some((note) => note.includes('no active health check'))).toBe(true);
  });
});

describe('keepalived', () => {
  it('uses unicast, as a backup that does not preempt', () => {
    const document = vipDesign().build();
    const lines = linesOf(document, keepalivedPath('lb-2'));
    expect(lines).toEqual(
      expect.arrayContaining([
        'state BACKUP',
        'nopreempt',
        'virtual_router_id 51',
        'priority 100',
        'unicast_src_ip 10.0.0.15',
        '10.0.0.14',
        '10.0.0.100/32 dev eth0',
      ]),
    );
    // The check has no `weight`, because with `nopreempt` that would leave the VIP on a failed load
    // balancer.
    expect(lines.some((line) => line.startsWith('weight'))).toBe(false);
  });

  it('has one VRRP instance for each VIP of the host', () => {
    const document = vipDesign().vip('10.0.0.101').build();
    expect(
      linesOf(document, keepalivedPath('lb-1')).filter((line) => line.startsWith('vrrp_instance')),
    ).toEqual(['vrrp_instance vip {', 'vrrp_instance vip-2 {']);
  });

  it.each([
    [{ prefixLength: 28 }, '10.0.0.0/22', '10.0.0.100/28 dev eth0'],
    [{}, '10.0.0.0/22', '10.0.0.100/22 dev eth0'],
    [{}, '10.9.0.0/22', '10.0.0.100/32 dev eth0'],
  ])('uses the prefix of the VIP, of the host subnet, or /32 (%#)', (patch, cidr, expected) => {
    const document = topology()
      .loadBalancers(2)
      .vip('10.0.0.100', patch)
      .with(({ network }) => network.hostSubnets.push({ cidr, stretched: true }))
      .build();
    expect(linesOf(document, keepalivedPath('lb-1'))).toContain(expected);
  });

  it('uses multicast if the design says so', () => {
    const document = topology().loadBalancers(2).vip('10.0.0.100', { unicast: false }).build();
    expect(fileOf(document, keepalivedPath('lb-1'))).not.toContain('unicast');
  });

  it('is written for members of a VIP with an address only', () => {
    expect(fileOf(topology().loadBalancers(1).build(), keepalivedPath('lb-1'))).toBeUndefined();
    const empty = topology().loadBalancers(2).vip('').build();
    expect(fileOf(empty, keepalivedPath('lb-1'))).toBeUndefined();
    expect(notesOf(empty).some((note) => note.includes('has no valid address'))).toBe(true);
  });

  it.each([
    ['virtual router ID', { virtualRouterId: 300 }, {}],
    ['priority', {}, { priority: 0 }],
  ])('omits invalid settings: %s', (word, vip, balancer) => {
    const document = topology().loadBalancers(2, balancer).vip('10.0.0.100', vip).build();
    expect(fileOf(document, keepalivedPath('lb-1'))).toBeUndefined();
    expect(notesOf(document).some((note) => note.includes(word))).toBe(true);
  });

  it('starts after the load balancer on its host, and restarts', () => {
    const text = fileOf(
      vipDesign().build(),
      'hosts/lb-1/etc/systemd/system/keepalived.service.d/10-k8s-ha.conf',
    );
    expect(text).toContain('After=network-online.target haproxy.service');
    expect(text).toContain('Restart=always');
  });
});

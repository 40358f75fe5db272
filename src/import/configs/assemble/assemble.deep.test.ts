import { describe, expect, it } from 'vitest';
import { buildSite } from '../../../design/site/site.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { importConfigs } from '../read-configs.ts';

type Files = Readonly<Record<string, string>>;

async function designOf(files: Files) {
  const { result } = await importConfigs(
    Object.entries(files).map(([file, text]) => ({ file, text })),
  );
  if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
  const { topology, notes, elements } = result.design;
  const { hosts, components, endpoints, links } = topology;
  const nameOf = (id: string) => components.find((each) => each.id === id)?.name;
  return {
    topology,
    /** `HOST ADDRESS: KIND, KIND` */
    machines: hosts.map(({ id, name, addresses }) => {
      const kinds = components.filter(({ host }) => host === id).map(({ kind }) => kind);
      return `${[name, ...addresses].join(' ')}: ${kinds.join(', ')}`;
    }),
    vips: endpoints.map((each) =>
      each.kind === 'vip' ? `${each.address}: ${each.members.map(nameOf).join(', ')}` : each.kind,
    ),
    forwards: links.map(({ from, to }) => `${nameOf(from)} ${nameOf(to)}`),
    notes: notes.map((note) => renderMessage(note, 'en')),
    elements,
    rules: runDiagnostics(indexTopology(topology)).map(({ rule }) => rule),
  };
}

function haproxyConfig(masters: readonly string[], bind = '*:6443'): string {
  const servers = masters.map((address, at) => `  server m${at + 1} ${address}:6443 check\n`);
  return `listen kube\n  bind ${bind}\n  timeout client 1m\n${servers.join('')}`;
}

function keepalivedConfig(priority: number, more = '', vip = '10.0.0.100/24'): string {
  return `vrrp_script chk {
  script "pidof haproxy"
  weight 2
}
vrrp_instance a {
  virtual_router_id 7
  priority ${priority}
  ${more}
  virtual_ipaddress {
    ${vip}
  }
  track_script {
    chk
  }
}
`;
}

const three = ['10.0.0.11', '10.0.0.12', '10.0.0.13'];

describe('combining several files into one design', () => {
  it('adds the proxy to every host that can hold the VIP, and finds problems', async () => {
    const design = await designOf({
      'haproxy.cfg': haproxyConfig(three),
      'keepalived.lb01.conf': keepalivedConfig(150, 'state MASTER'),
      'keepalived.lb02.conf': keepalivedConfig(100),
    });
    expect(design.machines).toEqual([
      'lb01: load-balancer',
      'lb02: load-balancer',
      'm1 10.0.0.11: control-plane, etcd',
      'm2 10.0.0.12: control-plane, etcd',
      'm3 10.0.0.13: control-plane, etcd',
    ]);
    expect(design.vips).toEqual(['10.0.0.100: lb01, lb02']);
    expect(design.forwards).toHaveLength(6);
    expect(design.rules).toEqual(
      expect.arrayContaining(['lb/weight-too-small', 'lb/timeout-short']),
    );
    expect(design.notes).toContainEqual(
      expect.stringContaining(', so it assumes a stacked member on each master'),
    );
    const evidence = design.elements.map((each) => renderMessage(each.evidence, 'en'));
    expect(evidence).toContain('haproxy.cfg:4');
  });

  it('combines hosts with the same address: keepalived on the masters', async () => {
    const { machines, topology } = await designOf({
      'haproxy.cfg': haproxyConfig(three, '*:8443'),
      'a.conf': keepalivedConfig(100, 'unicast_src_ip 10.0.0.11\n unicast_peer { 10.0.0.12 }'),
    });
    expect(machines).toEqual([
      'm1 10.0.0.11: load-balancer, control-plane, etcd',
      'm2 10.0.0.12: load-balancer, control-plane, etcd',
      'm3 10.0.0.13: control-plane, etcd',
    ]);
    const priorities = topology.components.flatMap((each) =>
      each.kind === 'load-balancer' ? [each.priority] : [],
    );
    // The peer's own file is missing. A wide gap would look like an error in the design.
    expect(priorities).toEqual([100, 99]);
  });

  it('copies the interface of a host to its partner without a file', async () => {
    const own = 'interface ens9\n unicast_src_ip 10.0.0.21\n unicast_peer { 10.0.0.22 }';
    const pair = await designOf({
      'haproxy.cfg': haproxyConfig(three),
      'a.conf': keepalivedConfig(100, own),
    });
    expect(pair.topology.hosts.map((host) => host.interface).slice(0, 2)).toEqual(['ens9', 'ens9']);
  });

  it('identifies a host by the folder of its files', async () => {
    const { machines, vips } = await designOf({
      'site/hosts/lb-1/etc/haproxy/haproxy.cfg': haproxyConfig(three),
      'site/hosts/lb-1/etc/keepalived/keepalived.conf': keepalivedConfig(101),
      'site/hosts/lb-2/etc/haproxy/haproxy.cfg': haproxyConfig(three.slice(0, 2)),
      'site/hosts/lb-2/etc/keepalived/keepalived.conf': keepalivedConfig(100),
    });
    expect(machines.slice(0, 2)).toEqual(['lb-1: load-balancer', 'lb-2: load-balancer']);
    expect(vips).toEqual(['10.0.0.100: lb-1, lb-2']);
  });

  it('identifies the host of a proxy by its address', async () => {
    const { machines, topology } = await designOf({
      'haproxy.cfg': haproxyConfig(three, '10.0.0.5:6443'),
    });
    expect(machines[0]).toBe('lb-1 10.0.0.5: load-balancer');
    expect(buildSite(indexTopology(topology)).endpoint.host).toBe('10.0.0.5');
  });

  it('distinguishes a proxy that listens on the VIP from one on all addresses', async () => {
    const { topology } = await designOf({
      'haproxy.cfg': haproxyConfig(three, '10.0.0.100:6443'),
      'a.conf': keepalivedConfig(101),
      'b.conf': keepalivedConfig(100),
    });
    const balancers = topology.components.filter(({ kind }) => kind === 'load-balancer');
    expect(balancers).toMatchObject([{ bindTo: 'vip' }, { bindTo: 'vip' }]);
  });
});

describe('reporting contradictions with both locations', () => {
  it.each<[string, Files, RegExp]>([
    [
      'a master that one proxy does not know',
      { 'a.cfg': haproxyConfig(three, '10.0.0.5:6443'), 'b.cfg': haproxyConfig(three.slice(0, 2)) },
      /^b\.cfg:1: master “m3” \(a\.cfg:6\) is not a backend of this load balancer/,
    ],
    [
      'a name with two addresses',
      {
        'a.cfg': haproxyConfig(three, '10.0.0.5:6443'),
        'b.cfg': haproxyConfig(['10.0.0.11', '10.0.0.12', '10.0.0.23'], '10.0.0.6:6443'),
      },
      /^b\.cfg:6: “m3” is 10\.0\.0\.23 here, but 10\.0\.0\.13 in a\.cfg:6/,
    ],
    [
      'one address for two servers',
      { 'a.cfg': haproxyConfig(['10.0.0.11', '10.0.0.11']) },
      /^a\.cfg:5: this backend points to the same host as the backend in a\.cfg:4/,
    ],
    [
      'a proxy that forwards to its own VIP',
      { 'a.cfg': haproxyConfig(['10.0.0.100']), 'k.conf': keepalivedConfig(100) },
      /^a\.cfg:4: this backend is the keepalived VIP \(k\.conf:5\)/,
    ],
    [
      'two router ids for one address',
      {
        'a.conf': keepalivedConfig(101),
        'b.conf': keepalivedConfig(100).replace('virtual_router_id 7', 'virtual_router_id 8'),
      },
      /^a\.conf:5, b\.conf:5: the hosts have different values for virtual_router_id/,
    ],
    [
      'a check of a port that nothing listens on',
      {
        'a.cfg': haproxyConfig(three),
        'k.conf': keepalivedConfig(100).replace('pidof haproxy', 'nc -z 127.0.0.1 7443'),
      },
      /^k\.conf:5: the health check uses port 7443, but no load balancer listens/,
    ],
  ])('%s', async (_, files, said) => {
    expect((await designOf(files)).notes).toContainEqual(expect.stringMatching(said));
  });
});

it('recognises what a check script requests', async () => {
  const checked = async (script: string) => {
    const { topology } = await designOf({
      'haproxy.cfg': haproxyConfig(three, '*:8443'),
      'keepalived.conf': keepalivedConfig(100).replace(
        'pidof haproxy',
        '/etc/keepalived/check_api.sh',
      ),
      'check_api.sh': script,
    });
    const [vip] = topology.endpoints;
    return vip?.kind === 'vip' ? vip.check : undefined;
  };
  expect(await checked('curl -k https://localhost:8443/healthz')).toBe('backends');
  expect(await checked('curl -k https://10.0.0.100:8443/healthz')).toBe('vip');
  expect(await checked('curl -k https://10.0.0.11:6443/healthz')).toBe('api-server');
  expect(await checked('pgrep haproxy || exit 1')).toBe('load-balancer');
});

it('reads the files of a guide, with any line endings', async () => {
  const guide = `# Load balancer\n\n\`\`\`\n${haproxyConfig(three)}\`\`\`\n\nand on both\n\n~~~conf\n${keepalivedConfig(100)}~~~\n`;
  const { machines, vips } = await designOf({
    'guide.md': `\uFEFF${guide.replaceAll('\n', '\r\n')}`,
  });
  expect(machines).toHaveLength(4);
  expect(vips).toEqual(['10.0.0.100: lb-1']);
});

it('reports an unreadable file next to a readable one, and fails without one', async () => {
  const files = {
    'haproxy.cfg': haproxyConfig(three),
    'keepalived.conf.j2': keepalivedConfig(100).replace('10.0.0.100', '{{ x }}'),
  };
  expect((await designOf(files)).notes).toContainEqual(
    expect.stringMatching(
      /^keepalived\.conf\.j2:\d+: This file is an unrendered template, with {{ x }}/,
    ),
  );
  await expect(
    designOf({ 'keepalived.conf.j2': keepalivedConfig(100).replace('10.0.0.100', '{{ x }}') }),
  ).rejects.toThrow('template');
  await expect(
    designOf({ 'haproxy.cfg': 'listen web\n bind :80\n server a 10.0.0.1:80\n' }),
  ).rejects.toThrow('has no kube-apiserver');
});

it('reads host addresses from /etc/hosts without creating hosts', async () => {
  const { machines } = await designOf({
    'haproxy.cfg': haproxyConfig(['k8s-1', 'k8s-2']),
    'keepalived.lb01.conf': keepalivedConfig(101),
    hosts: '127.0.0.1 localhost\n10.0.0.100 api\n10.0.0.21 lb01\n10.0.0.11\tk8s-1\n10.0.0.99 nas\n',
  });
  expect(machines).toEqual([
    'lb01 10.0.0.21: load-balancer',
    'k8s-1 10.0.0.11: control-plane, etcd',
    'm2: control-plane, etcd',
  ]);
});

it('recognises an endpoint that is the address of a master', async () => {
  const address = (own: string, peer: string) => `unicast_src_ip ${own}\n unicast_peer { ${peer} }`;
  const { machines, vips, rules } = await designOf({
    hosts: '127.0.0.1 localhost\n10.0.0.11 m1\n10.0.0.12 m2\n',
    'nodes.ini': '[kube_control_plane]\nm1 ip=10.0.0.11\nm2 ip=10.0.0.12\n',
    'a.conf': keepalivedConfig(101, address('10.0.0.11', '10.0.0.12')).replace(
      'pidof haproxy',
      '/bin/true',
    ),
    'b.conf': keepalivedConfig(100, address('10.0.0.12', '10.0.0.11')).replace(
      'pidof haproxy',
      '/bin/true',
    ),
    'kubeadm.yaml':
      'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 10.0.0.100:6443\n',
  });
  expect(machines).toEqual([
    'm1 10.0.0.11: load-balancer, control-plane, etcd',
    'm2 10.0.0.12: load-balancer, control-plane, etcd',
  ]);
  expect(vips).toEqual(['10.0.0.100: m1, m2']);
  expect(rules).not.toContain('lb/port-clash');
});

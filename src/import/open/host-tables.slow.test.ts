import { describe, expect, it } from 'vitest';
import { summarizeImport } from '../../testing/imports/imported.ts';
import { planHostImport } from '../../testing/edits/pasted-rows.ts';
import { topology } from '../../testing/topology-builder.ts';
import { readRoles } from '../../design/lists/words.ts';
import { elementsToTsv } from '../../design/lists/write-rows.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { renderMessage } from '../../design/model/message.ts';
import { candidatesOf, readAnyFile } from './read-any-file.ts';

/** A Markdown table. The cells of a row are separated by ` | `. */
const markdownTable = (head: string, ...rows: string[]): string =>
  [head, head.replace(/[^|]+/g, '---'), ...rows].map((row) => `| ${row} |\n`).join('');

async function openDesigns(
  text: string,
  name = 'hosts.md',
): Promise<ReturnType<typeof summarizeImport>[]> {
  const reading = await readAnyFile(new TextEncoder().encode(text), name);
  if (!reading.ok) throw new Error(renderMessage(reading.message, 'en'));
  return (await candidatesOf(reading, name)).map(summarizeImport);
}

async function openDesign(
  text: string,
  name?: string,
): Promise<ReturnType<typeof summarizeImport>> {
  const [design, second] = await openDesigns(text, name);
  if (design === undefined || second !== undefined) throw new Error('not one design');
  return design;
}

describe('roles as people write them', () => {
  it.each([
    ['Control plane 2', 'control-plane'],
    ['K8s master', 'control-plane'],
    ['Master02节点', 'control-plane'],
    ['master节点 * 3', 'control-plane'],
    ['RKE2 server', 'control-plane'],
    ['API server', 'control-plane'],
    ['k3s agent', 'worker'],
    ['worker (gpu, spot)', 'worker'],
    ['node、harbor', 'worker'],
    ['Standby load balancer', 'load-balancer'],
    ['keepalived (master)', 'load-balancer'],
    ['API VIP', 'vip'],
    ['keepalived 虚拟IP', 'vip'],
    ['kubelet, etcd', 'etcd worker'],
  ])('reads %s', (text, roles) => {
    expect(readRoles(text)).toEqual({ ok: true, roles: roles.split(' ') });
  });

  it.each(['etcd backup', 'backup node', 'Ingress VIP', 'MySQL master', 'rack 2', 'docker'])(
    'does not guess at %s',
    (text) => expect(readRoles(text).ok).toBe(false),
  );

  it('does not take numbered names without a head for roles', async () => {
    const { masters } = await openDesign('master7 10.0.0.1\nmaster8 10.0.0.2\n', 'list.txt');
    expect(masters).toEqual(['master7 10.0.0.1', 'master8 10.0.0.2']);
  });

  it('finds the separator although most roles are unknown', async () => {
    const text =
      'name,ip,role\na,10.0.0.1,master\nb,10.0.0.2,mail\nc,10.0.0.3,wiki\nd,10.0.0.4,git';
    const { masters, notes } = await openDesign(text, 'hosts.csv');
    expect(masters).toEqual(['a 10.0.0.1']);
    expect(notes).toContain('c: wiki is not a role');
  });
});

describe('a column of hypervisors', () => {
  const places = async (head: string, ...cells: readonly string[]): Promise<string[]> => {
    const rows = cells.map((cell, at) => `m${at} | ${cell} | master | 10.0.0.${at + 1}`);
    const text = markdownTable(`Name | ${head} | Role | IP`, ...rows);
    const reading = await readAnyFile(new TextEncoder().encode(text), 'hosts.md');
    const [candidate] = reading.ok ? await candidatesOf(reading, 'hosts.md') : [];
    const { after } = planHostImport(blankTopology(), text);
    const [imported, planned] = [candidate?.result.design?.topology, after].map((design) =>
      (design?.hosts ?? []).map(({ failureDomain }) => {
        const domain = design?.failureDomains.find(({ id }) => id === failureDomain);
        return domain === undefined ? '' : `${domain.kind} ${domain.name}`;
      }),
    );
    expect(planned).toEqual(imported);
    return imported ?? [];
  };

  it.each(['Hypervisor', 'Proxmox host', 'PVE node', 'ESXi', 'Host', '宿主机', '所在物理机'])(
    'places the hosts under %s',
    async (head) => {
      expect(await places(head, 'a', 'b', 'a')).toEqual([
        'hypervisor a',
        'hypervisor b',
        'hypervisor a',
      ]);
    },
  );

  it.each(['—', 'n/a', 'bare metal', '无'])('has none for a host with %s', async (cell) => {
    expect(await places('Hypervisor', 'a', cell, 'b')).toEqual([
      'hypervisor a',
      '',
      'hypervisor b',
    ]);
  });

  it.each([
    ['Hypervisor', 'KVM', 'VMware ESXi 8.0', 'Proxmox VE'],
    ['物理机', '是', '否', '是'],
  ])('is not a column of products or answers under %s', async (head, ...cells) => {
    expect(await places(head, ...cells)).toEqual(['', '', '']);
  });

  it.each([
    ['宿主机', 'hypervisor', '192.168.9.1', '192.168.9.2'],
    ['Proxmox node', 'hypervisor', 'pve', 'pve'],
    ['Region', 'region', 'NA', 'EU'],
    ['Zone', 'zone', 'baremetal', 'cloud'],
  ])('keeps unusual names under %s', async (head, kind, ...cells) => {
    expect(await places(head, ...cells)).toEqual(cells.map((cell) => `${kind} ${cell}`));
  });

  it('is copied with the rows of its hosts, so that pasting them changes nothing', () => {
    const design = topology()
      .zones(1)
      .domain('hypervisor', 'big', 'zone-a')
      .stacked(1, { in: ['big'] })
      .build();
    const plan = planHostImport(design, elementsToTsv(indexTopology(design), ['host-m1']));
    expect(plan).toMatchObject({ rows: [{ change: 'same' }] });
  });

  it('has the names if no other column has them', async () => {
    const { masters } = await openDesign(
      markdownTable('物理机 | 角色 | IP', 'a | master | 10.0.0.1'),
    );
    expect(masters).toEqual(['a 10.0.0.1']);
  });
});

describe('the column of names', () => {
  it.each(['Node | Proxmox host', 'VM | ESXi host', 'Name | Host', '主机名 | 宿主机'])(
    'is not that of the hypervisors under %s',
    async (heads) => {
      const { masters, workers } = await openDesign(
        markdownTable(
          `${heads} | Role | IP`,
          'a | big | master | 10.0.0.1',
          'b | big | worker | 10.0.0.2',
        ),
      );
      expect([masters, workers]).toEqual([['a 10.0.0.1'], ['b 10.0.0.2']]);
    },
  );

  it.each(['Node | Hostname | Role', 'Server | FQDN | Role', 'Label | FQDN | Role'])(
    'has host names rather than labels under %s',
    async (heads) => {
      const { masters } = await openDesign(
        markdownTable(
          `${heads} | IP`,
          'First one | a | master | 10.0.0.1',
          'Next one | b | cp | 10.0.0.2',
        ),
      );
      expect(masters).toEqual(['a 10.0.0.1', 'b 10.0.0.2']);
    },
  );

  it('can be that of the roles', async () => {
    const { masters, workers } = await openDesign(
      markdownTable('角色 | IP', 'k8s-master7 | 10.0.0.1', 'k8s-node8 | 10.0.0.2'),
    );
    expect([masters, workers]).toEqual([['k8s-master7 10.0.0.1'], ['k8s-node8 10.0.0.2']]);
  });
});

describe('a column of programs', () => {
  it('says where etcd and the load balancers run', async () => {
    const { masters, members, balancers, workers } = await openDesign(
      markdownTable(
        '主机名 | IP | 角色 | 软件',
        'a | 10.0.0.1 | master | kubelet、etcd、haproxy、keepalived',
        'b | 10.0.0.2 | master | kubelet，nginx+keepalived',
        'c | 10.0.0.3 | node | kubelet docker etcd02',
        'd | 10.0.0.4 | node | kubelet, nginx, etcd client',
      ),
    );
    expect(masters).toEqual(['a 10.0.0.1', 'b 10.0.0.2']);
    expect(members).toEqual(['a 10.0.0.1', 'c 10.0.0.3']);
    expect(balancers).toEqual(masters);
    expect(workers).toEqual(['c 10.0.0.3', 'd 10.0.0.4']);
  });

  it('gives the roles if no other column does, and a VIP can stand beside an address', async () => {
    const { masters, balancers, workers, endpoints } = await openDesign(
      markdownTable(
        '主机名 | IP | 组件',
        'a | 10.0.0.1 | kube-apiserver，kubelet，etcd',
        'b | 10.0.0.2 | kubelet，kube-proxy',
        '负载均衡 | 10.0.0.5，10.0.0.9（VIP） | Nginx L4',
        '负载均衡 | 10.0.0.6 10.0.0.9 (VIP) | nginx keepalived',
      ),
    );
    expect([masters, workers]).toEqual([['a 10.0.0.1'], ['b 10.0.0.2']]);
    expect(balancers).toEqual(['lb-1 10.0.0.5', 'lb-2 10.0.0.6']);
    expect(endpoints).toEqual(['vip 10.0.0.9']);
  });

  it.each([
    ['master (etcd, scheduler)', 'master', 2],
    ['master (etcd, scheduler)', 'master (scheduler)', 1],
  ])('can stand in brackets: %s, %s', async (one, other, count) => {
    const { members } = await openDesign(
      markdownTable('name | ip | role', `a | 10.0.0.1 | ${one}`, `b | 10.0.0.2 | ${other}`),
    );
    expect(members).toHaveLength(count);
  });

  it('makes no load balancer of the nginx on each node', async () => {
    const { balancers } = await openDesign(
      markdownTable(
        'name | ip | runs',
        'a | 10.0.0.1 | apiserver, nginx',
        'b | 10.0.0.2 | kubelet, nginx',
      ),
    );
    expect(balancers).toEqual([]);
  });

  it.each(['', '…'])('does not count if a master has only %j in it', async (cell) => {
    const { members, notes } = await openDesign(
      markdownTable(
        'name | ip | role | software',
        'a | 10.0.0.1 | master | apiserver, etcd',
        `b | 10.0.0.2 | master | ${cell}`,
      ),
    );
    expect(members).toHaveLength(2);
    expect(notes).toContain('Quorate could not determine where etcd runs');
  });
});

it.each([
  '(VIP) | Kubernetes API | 10.0.0.9',
  '虚拟IP | - | 10.0.0.9',
  'k8s-lb | keepalived虚拟IP | 10.0.0.9 (VIP)',
])('takes the row %s for the VIP', async (row) => {
  const { endpoints, topology } = await openDesign(
    markdownTable(
      'name | role | ip',
      'a | master, lb | 10.0.0.1',
      'b | master, lb | 10.0.0.2',
      row,
    ),
  );
  expect(endpoints).toEqual(['vip 10.0.0.9']);
  expect(topology.hosts).toHaveLength(2);
});

it('finds the VIP by its Chinese name in a table without roles', async () => {
  const { endpoints } = await openDesign(
    markdownTable('name | ip', 'master1 | 10.0.0.1', '虚拟IP | 10.0.0.9'),
  );
  expect(endpoints.join()).toContain('10.0.0.9');
});

it('keeps a master that also holds the VIP', async () => {
  const { masters, endpoints } = await openDesign(
    markdownTable('name | role | ip', 'a | master + VIP | 10.0.0.1', 'b | master | 10.0.0.2'),
  );
  expect([masters, endpoints]).toEqual([['a 10.0.0.1', 'b 10.0.0.2'], []]);
});

describe('a page with several tables', () => {
  const first = markdownTable('Name | IP | Role', 'a | 10.0.0.1 | master');

  it('reads each by its own heads, and skips prose and other tables', async () => {
    const { masters, workers, notes } = await openDesign(
      [
        first,
        'These run the pods.\n',
        markdownTable('Role | Name | IP', 'worker | b | 10.0.0.2'),
        markdownTable('Item | Value', 'OS | Debian', 'Pods | 10.244.0.0/16'),
      ].join('\n'),
    );
    expect([masters, workers]).toEqual([['a 10.0.0.1'], ['b 10.0.0.2']]);
    expect(notes).not.toContain('Debian');
  });

  it.each([
    ['a remark', 'Added later:\n| b | 10.0.0.2 | master |\n'],
    ['unknown heads', markdownTable('Who | Where | What', 'b | 10.0.0.2 | master')],
  ])('loses no row below %s', async (_what, more) => {
    expect((await openDesign(`${first}\n${more}`)).masters).toEqual(['a 10.0.0.1', 'b 10.0.0.2']);
  });

  it('does not join the masters of two clusters', async () => {
    const all = await openDesigns(
      `${first}\n${markdownTable('Name | IP | Role', 'z | 10.9.0.1 | master')}`,
    );
    expect(all.map(({ masters }) => masters)).toEqual([['a 10.0.0.1'], ['z 10.9.0.1']]);
  });
});

it.each([
  ['Device | IP | Purpose', 'a', 'b'],
  ['节点 | IP | 角色', '7-1', '7-2'],
])('reads the hosts under %s, such as %s', async (heads, one, other) => {
  const { masters } = await openDesign(
    markdownTable(heads, `${one} | 10.0.0.1 | master`, `${other} | 10.0.0.2 | master`),
  );
  expect(masters).toEqual([`${one} 10.0.0.1`, `${other} 10.0.0.2`]);
});

it('says what a table with addresses lacks', async () => {
  await expect(
    openDesign(`# Plan\n\n${markdownTable('What | Where', 'boss | 10.0.0.1')}`),
  ).rejects.toThrow('found no hosts with roles');
});

it.each(['NODE', 'Placed at'])('does not take pods for hosts by their column %s', async (head) => {
  const pods = markdownTable(
    `NAME | IP | ${head}`,
    'web | 10.244.0.5 | master-1',
    'db | 10.244.1.5 | worker-1',
    'mail | 10.244.1.6 | worker-1',
  );
  await expect(openDesign(pods)).rejects.toThrow('found no hosts with roles');
});

describe('a VIP in a comment of a hosts file', () => {
  const hosts = (...lines: string[]): Promise<ReturnType<typeof summarizeImport>> =>
    openDesign(
      ['127.0.0.1 localhost', '10.0.0.1 master-1', ...lines, '10.0.0.3 node-1'].join('\n'),
      'hosts',
    );

  it.each([
    ['10.0.0.9 k8s-master-lb # VIP, not a machine'],
    ['10.0.0.9 api.example.com api  #keepalived vip'],
    ['10.0.0.9 k8s-lb # 虚拟IP'],
    ['# VIP', '10.0.0.9 kubeapi'],
    ['## API virtual IP', '10.0.0.9 kubeapi'],
  ])('is read from %s', async (...lines) => {
    expect((await hosts(...lines)).endpoints).toEqual([expect.stringContaining('10.0.0.9')]);
  });

  it.each([
    ['10.0.0.9 master-2 # holds the VIP'],
    ['10.0.0.9 lb1 # VIP 10.0.0.100'],
    ['#10.0.0.100 vip', '10.0.0.9 edge'],
    ['10.0.0.9 edge # VIP: 10.0.0.100'],
    ['10.0.0.9 apps # ingress VIP'],
    ['10.0.0.9 gateway # no VIP here'],
    ['# The hosts below share a VIP', '10.0.0.9 edge'],
  ])('is not the address in %s', async (...lines) => {
    expect((await hosts(...lines)).endpoints).toEqual([]);
  });
});

it.each(['name,ip,role\n', '主机名\tIP\t角色'])(
  'says that the header %j has no rows',
  async (text) => {
    const bytes = new TextEncoder().encode(text);
    const reading = await readAnyFile(bytes, 'hosts.csv');
    expect(reading.ok || renderMessage(reading.message, 'en')).toContain(
      'found no hosts with roles',
    );
  },
);

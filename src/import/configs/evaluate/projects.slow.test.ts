import { describe, expect, it } from 'vitest';
import {
  haproxyFile,
  importFiles,
  keepalivedFile,
  summarizeImport,
} from '../../../testing/imports/imported.ts';
import { importClusters } from '../read-configs.ts';

const inventory = `[first]
cp1 ansible_host=10.0.0.21
[masters]
cp2 ansible_host=10.0.0.22
cp3 ansible_host=10.0.0.23
[masters:children]
first
[etcd:children]
masters
[front]
edge1 ansible_host=10.0.0.11
edge2 ansible_host=10.0.0.12
`;
const haproxy = `listen api
  bind *:{{ api.port }}
  mode tcp
{% for host in groups['masters'] %}
  server {{ host }} {{ hostvars[host].ansible_host }}:6443 check
{% endfor %}
`;
const keepalived = `vrrp_instance api {
  state BACKUP
  interface {{ ansible_default_ipv4.interface }}
  virtual_router_id 51
  priority {{ 110 - groups['front'].index(inventory_hostname) }}
  virtual_ipaddress {
    {{ api.vip }}
  }
}
`;
const project = {
  inventory,
  'site.yml': '- hosts: front\n  roles: [balancer]\n- hosts: etcd\n  roles: [etcd]\n',
  'group_vars/all.yml': 'api:\n  vip: 10.0.0.10\n  port: 8443\n',
  'roles/balancer/tasks/main.yml': `- template: {src: haproxy.cfg.j2, dest: /etc/haproxy/haproxy.cfg}
- template: src=keepalived.conf.j2 dest=/etc/keepalived/keepalived.conf
`,
  'roles/balancer/templates/haproxy.cfg.j2': haproxy,
  'roles/balancer/templates/keepalived.conf.j2': keepalived,
  'roles/etcd/tasks/main.yml': '- template: {src: etcd.conf.j2, dest: /etc/etcd/etcd.conf}\n',
  'roles/etcd/templates/etcd.conf.j2': `ETCD_NAME="{{ inventory_hostname }}"
ETCD_INITIAL_CLUSTER="{% for host in groups['etcd'] %}{{ host }}=https://{{ hostvars[host].ansible_host }}:2380{{ '' if loop.last else ',' }}{% endfor %}"
`,
};
const masters = ['cp1 10.0.0.21', 'cp2 10.0.0.22', 'cp3 10.0.0.23'];
const balancers = ['edge1 10.0.0.11', 'edge2 10.0.0.12'];
const tasks = 'roles/balancer/tasks/main.yml';

type Seen = ReturnType<typeof summarizeImport>;
const balancerPortsOf = ({ topology }: Seen): unknown[] =>
  topology.components.flatMap((each) => (each.kind === 'load-balancer' ? [each.port] : []));
const leftOutLabels = ({ topology }: Seen): string[] =>
  (topology.checks.leftOut ?? []).map(({ kind, about = '' }) => `${kind} ${about}`.trim());

describe('an Ansible project', () => {
  it('gives the hosts, the VIP, the port and the faults of its templates', async () => {
    const design = await importFiles(project);
    expect(design.masters.toSorted()).toEqual(masters);
    expect(design.members.toSorted()).toEqual(masters);
    expect(design).toMatchObject({ balancers, endpoints: ['vip 10.0.0.10'] });
    expect(balancerPortsOf(design)).toEqual([8443, 8443]);
    expect(design.alarms).toContain('lb/check-missing');
    expect(leftOutLabels(design)).toEqual(['followed']);
  });

  it.each([
    ['defaults of a role', { 'roles/balancer/defaults/main.yml': 'api: {port: 1}' }, 8443],
    ['variables of a group', { 'group_vars/front/a.yml': 'api: {port: 2, vip: 10.0.0.10}' }, 2],
    [
      'variables of a role',
      { 'roles/balancer/vars/main.yml': 'api: {port: 3, vip: 10.0.0.10}' },
      3,
    ],
    ['the inventory', { inventory: `${inventory}[front:vars]\napi={"port": 4}\n` }, 8443],
    [
      'a fact',
      { [tasks]: `- set_fact: {api: "{{ api | combine({'port': 5}) }}"}\n${project[tasks]}` },
      5,
    ],
    [
      'a later edit',
      {
        [tasks]: `${project[tasks]}- replace: {path: /etc/haproxy/haproxy.cfg, regexp: '8443', replace: '6'}\n`,
      },
      6,
    ],
  ])('gives %s the precedence that Ansible gives', async (_, more, port) => {
    expect(balancerPortsOf(await importFiles({ ...project, ...more }))).toEqual([port, port]);
  });

  it('runs each task on all hosts before the next, so that hosts see each other’s facts', async () => {
    const design = await importFiles({
      ...project,
      'site.yml': `- hosts: all
  tasks:
  - set_fact: own={{ ansible_default_ipv4.address }}
  - include_role: {name: balancer}
    when: "'front' in group_names"
`.replace('- hosts: all', '- hosts: front:masters'),
      'roles/balancer/templates/haproxy.cfg.j2': haproxy.replace('.ansible_host', '.own'),
    });
    expect(design.balancers).toEqual(balancers);
    expect(leftOutLabels(design)).toEqual(['followed']);
  });

  it('takes the roles from the commands, whatever the groups are called', async () => {
    const design = await importFiles({
      hosts: '[red]\n10.0.0.21\n10.0.0.22\n[blue]\n10.0.0.31\n',
      'site.yml': `- hosts: red[0]
  tasks:
  - command: kubeadm init --control-plane-endpoint api.example.com:6443
  - command: kubeadm token create --print-join-command
    register: join
- hosts: red[1:]
  tasks:
  - shell: "{{ hostvars[groups.red[0]].join.stdout }} --control-plane"
- hosts: blue
  tasks:
  - shell: "{{ hostvars[groups.red[0]].join.stdout }}"
`,
    });
    expect(design.masters).toHaveLength(2);
    expect(design.workers).toEqual([expect.stringContaining('10.0.0.31')]);
  });

  it('follows the tasks of a few workers for hundreds', async () => {
    const design = await importFiles({
      ...project,
      inventory: `${inventory}[fleet]\nw[1:400]\n`,
      'join.yml':
        '- hosts: fleet\n  tasks:\n  - command: kubeadm join {{ item }}\n    loop: "{{ range(200) }}"\n',
    });
    expect(design.workers).toHaveLength(400);
    expect(leftOutLabels(design)).toEqual(['followed']);
  });

  it('makes no masters of a group such as not_masters', async () => {
    const design = await importFiles({
      ...project,
      inventory: `${inventory}[not_masters]\nw1 ansible_host=10.0.0.31\n`,
      'join.yml': '- hosts: not_masters\n  tasks:\n  - command: kubeadm join\n',
    });
    expect(design.workers).toEqual(['w1 10.0.0.31']);
  });

  it('finds a variable in `vars`', async () => {
    const file = 'roles/balancer/templates/keepalived.conf.j2';
    const design = await importFiles({
      ...project,
      [file]: keepalived.replace('api.vip', 'vars.api.vip'),
    });
    expect(design.endpoints).toEqual(['vip 10.0.0.10']);
  });

  it('is incomplete if its load balancer forwards to hosts that are no masters', async () => {
    const file = 'roles/balancer/templates/haproxy.cfg.j2';
    const design = await importFiles({ ...project, [file]: haproxy.replace("'masters'", "'all'") });
    expect(design.masters.toSorted()).toEqual(masters);
    expect(leftOutLabels(design)).toEqual(['followed', 'backend 10.0.0.11', 'backend 10.0.0.12']);
  });

  it('is incomplete if a task starts a program whose config is not found', async () => {
    const design = await importFiles({
      ...project,
      'roles/etcd/tasks/main.yml': `${project['roles/etcd/tasks/main.yml']}- shell: helm install kube-vip charts/kube-vip\n`,
    });
    expect(leftOutLabels(design)).toEqual(['followed', 'task kube-vip']);
  });

  it('is incomplete if its playbooks use different installers', async () => {
    const play = (command: string): string => `- hosts: masters\n  tasks: [{shell: ${command}}]\n`;
    const design = await importFiles({
      ...project,
      'a.yml': play('kubeadm init'),
      'b.yml': play('k3s server'),
    });
    expect(leftOutLabels(design)).toEqual(['followed', 'installers kubeadm', 'installers k3s']);
  });

  it('is incomplete if a template includes itself', async () => {
    const file = 'roles/balancer/templates/haproxy.cfg.j2';
    const design = await importFiles({
      ...project,
      [file]: `${haproxy}{% include 'haproxy.cfg.j2' %}`,
    });
    expect(leftOutLabels(design)).toContain('loops');
  });

  it('finds a template by its path on the computer of the author', async () => {
    const far = project[tasks].replace('src: ', 'src: /home/me/k8s/roles/balancer/templates/');
    const design = await importFiles({ ...project, [tasks]: far });
    expect(balancerPortsOf(design)).toEqual([8443, 8443]);
    expect(leftOutLabels(design)).toEqual(['followed']);
  });

  it('knows the registered results of set_fact', async () => {
    const design = await importFiles({
      ...project,
      [tasks]: `- set_fact: {one: "{{ hostvars[item].ansible_host }}"}
  loop: "{{ groups.masters }}"
  register: found
${project[tasks]}`,
      'roles/balancer/templates/haproxy.cfg.j2': `listen api
  bind *:6443
{% for ip in found.results | map(attribute='ansible_facts.one') %}
  server s{{ loop.index }} {{ ip }}:6443 check
{% endfor %}
`,
    });
    expect(design.topology.links.filter(({ kind }) => kind === 'forwards')).toHaveLength(6);
    expect(leftOutLabels(design)).toEqual(['followed']);
  });

  it('takes the address of a worker from the variable that the masters use', async () => {
    const design = await importFiles({
      ...project,
      inventory: `${inventory}[workers]\nw1 ansible_host=10.0.0.31\n`.replaceAll(
        'ansible_host',
        'lan_ip',
      ),
      'roles/balancer/templates/haproxy.cfg.j2': haproxy.replace('ansible_host', 'lan_ip'),
      'site.yml': '- hosts: front\n  roles: [balancer]\n',
    });
    expect(design.workers).toEqual(['w1 10.0.0.31']);
  });

  it('misses nothing if a condition turns an included role off', async () => {
    const design = await importFiles({
      ...project,
      'site.yml': `- hosts: masters
  tasks: [{include_role: {name: balancer}, when: false}]
- hosts: etcd
  roles: [etcd]
`,
      inventory: inventory.replace(/edge.*\n/g, ''),
      'group_vars/all.yml': '',
    });
    expect(design.balancers).toEqual([]);
    expect(leftOutLabels(design)).toEqual(['followed']);
  });

  it('gives one design for each inventory', async () => {
    const { inventory: _, ...rest } = project;
    const files = {
      ...rest,
      'prod/hosts': inventory,
      'stage/hosts': inventory.replaceAll('.0.0.', '.1.0.'),
    };
    const all = await importClusters(Object.entries(files).map(([file, text]) => ({ file, text })));
    expect(all.map((each) => summarizeImport(each).balancers[0])).toEqual([
      'edge1 10.0.0.11',
      'edge1 10.1.0.11',
    ]);
  });

  it('has no load balancer if a variable turns the role off', async () => {
    const design = await importFiles({
      ...project,
      'site.yml': project['site.yml'].replace(
        '[balancer]',
        '[{role: balancer, when: ha | default(false)}]',
      ),
    });
    expect(design.balancers).toEqual([]);
    expect(leftOutLabels(design)).not.toContain('file');
  });

  it.each([
    [
      'a value of the command line',
      { 'group_vars/all.yml': 'api: {vip: 10.0.0.10}' },
      'value bind',
    ],
    [
      'a role of Ansible Galaxy',
      { 'site.yml': project['site.yml'].replace('[balancer]', '[balancer, acme.haproxy]') },
      'include acme.haproxy',
    ],
    [
      'an edit by sed',
      { [tasks]: `${project[tasks]}- shell: sed -i s/8443/1/ /etc/haproxy/haproxy.cfg\n` },
      'task haproxy.cfg',
    ],
    [
      'hosts that an unset variable chooses',
      {
        'site.yml': project['site.yml'].replace(
          '[balancer]',
          '[{role: balancer, when: site == 1}]',
        ),
      },
      'task haproxy.cfg',
    ],
    ['a template that no play uses', { 'site.yml': '- hosts: etcd\n  roles: [etcd]\n' }, 'file'],
    [
      'a loop that writes thousands of servers',
      {
        'roles/balancer/templates/haproxy.cfg.j2': haproxy.replace(
          "groups['masters']",
          'range(9000)',
        ),
      },
      'loops',
    ],
    ['a list of tasks that includes itself', { [tasks]: '- include_tasks: main.yml\n' }, 'loops'],
    [
      'endless loops',
      {
        [tasks]:
          '- command: x\n  with_nested: ["{{ range(999) }}", "{{ range(999) }}", "{{ range(999) }}"]\n',
      },
      'loops',
    ],
  ])('is incomplete with %s', async (_, more, entry) => {
    const design = await importFiles({ ...project, ...more });
    expect(design.masters).toHaveLength(3);
    expect(leftOutLabels(design)).toContain(entry);
  });
});

describe('an inventory', () => {
  it('can name one host twice, once for each role', async () => {
    const design = await importFiles({
      hosts: `[kubernetes-master]\nmaster1 ansible_host=10.0.0.21\n[etcd]\netcd1 ansible_host=10.0.0.21\n`,
    });
    expect(design).toMatchObject({
      masters: ['master1 10.0.0.21'],
      members: ['master1 10.0.0.21'],
    });
  });
});

describe('a template without its project', () => {
  it('gives its literal facts as an incomplete design', async () => {
    const design = await importFiles({
      'haproxy.cfg.j2': haproxyFile({
        bind: '{{ vip }}:8443',
        servers: ['m1 {{ a }}:6443', 'm2 10.0.0.12:6443'],
      }),
      'keepalived.conf.j2': keepalivedFile({ priority: '{{ priority }}' }),
    });
    expect(design).toMatchObject({
      masters: ['m1', 'm2 10.0.0.12'],
      endpoints: ['vip 10.0.0.100'],
    });
    expect(balancerPortsOf(design)).toEqual([8443]);
    expect(leftOutLabels(design)).toContain('template');
  });

  it('makes no host of a loop', async () => {
    const design = await importFiles({
      inventory,
      'haproxy.cfg.j2': haproxy,
      'etcd.conf.j2': project['roles/etcd/templates/etcd.conf.j2'],
    });
    expect(design.masters).toHaveLength(3);
    expect(design.members).toHaveLength(3);
    expect(leftOutLabels(design)).toContain('template');
  });
});

describe('a project that Quorate does not run', () => {
  const script = 'for n in 1 2; do\n  scp haproxy.cfg lb$n:/etc/haproxy/\ndone\n';
  const vagrant = 'Vagrant.configure(2) do |c|\n  c.vm.define "m#{n}"\nend\n';

  it.each([
    ['setup.sh', script],
    ['Vagrantfile', vagrant],
  ])('offers collect.sh: %s', async (file, text) => {
    expect(
      leftOutLabels(await importFiles({ [file]: text, 'haproxy.cfg': haproxyFile() })),
    ).toContain('program');
    await expect(importFiles({ [file]: text })).rejects.toThrow('collect.sh');
  });
});

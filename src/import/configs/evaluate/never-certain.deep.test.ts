import { expect, it } from 'vitest';
import { importFiles } from '../../../testing/imports/imported.ts';

const inventory = `[masters]
cp-1 ansible_host=10.20.0.21
cp-2 ansible_host=10.20.0.22
cp-3 ansible_host=10.20.0.23
[lb]
lb-1 ansible_host=10.20.0.11
`;
const render = '- template: {src: haproxy.cfg.j2, dest: /etc/haproxy/haproxy.cfg}\n';
const tasks = 'roles/balancer/tasks/main.yml';
const project = {
  inventory,
  'site.yml': '- hosts: lb\n  roles: [balancer]\n',
  [tasks]: render,
  'roles/balancer/defaults/main.yml': 'backends: 3\n',
  'roles/balancer/templates/haproxy.cfg.j2': `listen api
  bind *:6443
{% for host in groups['masters'][:backends] %}
  server {{ host }} {{ hostvars[host].ansible_host }}:6443 check
{% endfor %}
`,
};

// With each of the last four, Ansible writes fewer backends than Quorate sees.
it.each<[string, Record<string, string>]>([
  ['a template', {}],
  ['a vault', { 'group_vars/lb.yml': '$ANSIBLE_VAULT;1.1;AES256\n6436\n' }],
  ['variables in JSON', { 'group_vars/lb.json': '{"backends": 1}\n' }],
  [
    'the tag “never”',
    {
      'group_vars/lb.yml': 'backends: 1\n',
      [tasks]: `- set_fact: {backends: 3}\n  tags: [never]\n${render}`,
    },
  ],
  [
    'lineinfile',
    {
      [tasks]: `${render}- lineinfile: {path: /etc/haproxy/haproxy.cfg, regexp: 'cp-[23]', state: absent}\n`,
    },
  ],
])('needs a confirmation for playbooks with %s', async (_, more) => {
  expect((await importFiles({ ...project, ...more })).leftOut).toContain('followed inventory:1');
});

it('needs one if the playbooks seem to write no config', async () => {
  const playbook = '- hosts: lb\n  tasks:\n    - ping:\n';
  expect((await importFiles({ inventory, 'site.yml': playbook })).leftOut).toEqual([
    'followed site.yml:1',
  ]);
});

it('needs none for an inventory alone', async () => {
  expect((await importFiles({ inventory })).leftOut).toEqual([]);
});

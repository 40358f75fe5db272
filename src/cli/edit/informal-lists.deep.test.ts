import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { CliEnvironment } from '../command.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { changeDesignInFile } from './edit-file.ts';
import { messageRenderer } from './voice.ts';
import { judge } from '../../verdict/judge/judge.ts';

workInEmptyFolder();

async function designFromHostList(text: string, ...apply: string[]) {
  writeFileSync('list', text);
  const [changes, voice] = [{ from: 'list', apply }, messageRenderer('en')];
  return (await changeDesignInFile('new.json', changes, {} as CliEnvironment, voice)).topology;
}

async function importedHostLocations(text: string, ...apply: string[]) {
  const { hosts, failureDomains, checks } = await designFromHostList(text, ...apply);
  expect(checks.leftOut).toBeUndefined();
  return hosts.map((host) => failureDomains.find(({ id }) => id === host.failureDomain)?.name);
}

const inventoryWith = (name: string, values: readonly string[]): string =>
  `[masters]\n${values.map((value, at) => `s${at} ansible_host=10.0.0.1${at} ${name}=${value}\n`).join('')}`;

it.each([
  ['proxmox_node', 'pve1', 'pve1', 'pve3'],
  ['proxmox_node', 'pve1', 'pve1', 'pve1'],
  ['box', 'odin', 'odin', 'thor'],
])('asks about the variable %s with %s, %s and %s', async (name, ...values) => {
  const text = inventoryWith(name, values);
  expect(await importedHostLocations(text, `column:${name}:hypervisor`)).toEqual(
    values.map((value) => `${name}-of-s${values.indexOf(value)}`),
  );
  expect(await importedHostLocations(text, `list:${name}=hypervisor`)).toEqual(values);
});

it.each([
  ['bmc_password', 'hunter2', 'hunter2', 'hunter3'],
  ['login', 'hunter2', 'hunter2', 'hunter2'],
  ['state', 'MASTER', 'BACKUP', 'BACKUP'],
  ['first', 'true', 'false', 'false'],
  ['iface', 'eth0', 'eth0', 'ens18'],
])('does not store the variable %s', async (name, ...values) => {
  expect(await designFromHostList(inventoryWith(name, values))).toEqual(
    await designFromHostList(inventoryWith(name, ['', '', ''])),
  );
});

it('asks about the comments of a hosts file', async () => {
  const text = '127.0.0.1 localhost\n# Old mill\n10.0.0.1 cp1\n10.0.0.2 cp2\n# Annex\n10.0.0.3 cp3';
  expect(await importedHostLocations(text, 'column:unnamed:zone')).toEqual([
    'comment-of-cp1',
    'comment-of-cp1',
    'comment-of-cp3',
  ]);
});

it.each([
  ['API VIP 10.0.0.9 (kube-vip)', 'kube-vip'],
  ['API VIP 10.0.0.9', 'vip'],
])('reads “rack A” and “%s” as it reads a CSV file', async (line, role) => {
  expect(
    await designFromHostList(`cp1 10.0.0.1 master rack A\ncp2 10.0.0.2 master rack B\n${line}`),
  ).toEqual(
    await designFromHostList(
      `name,ip,role,rack\ncp1,10.0.0.1,master,A\ncp2,10.0.0.2,master,B\nVIP,10.0.0.9,${role},`,
    ),
  );
});

it.each(['', 'Homelab\n'])(
  'reads bullets with names that have no number below %j',
  async (title) => {
    const { components } = await designFromHostList(
      `${title}- odin (10.0.0.1) - server\n- thor (10.0.0.2) - agent`,
    );
    expect(components.map(({ name, kind }) => `${name} ${kind}`)).toEqual(
      expect.arrayContaining(['odin control-plane', 'thor worker']),
    );
  },
);

it('says that another change has settled the question of an answer', async () => {
  writeFileSync('a.csv', 'name,ip\ncp1,10.0.0.1\ncp2,10.0.0.2\ncp3,10.0.0.3');
  await runCli('edit a.json --start a.csv');
  const { err } = await runCli('edit a.json --apply load-balancers:no --vip 10.0.0.9');
  expect(err).toContain('already resolves it');
});

it('reads notes the same with and without bullets, a title and a line for the VIP', async () => {
  for (const bullet of ['', '- ', '  * '])
    for (const top of ['', 'VIP 10.0.0.9 (kube-vip)\n\n', 'Office cluster\nAPI VIP: 10.0.0.9\n']) {
      const [one, two, three] = [1, 2, 3].map((at) => `${bullet}master${at} 10.0.0.${at}\n`);
      const text = `${top}On the big Dell:\n${one}${two}\nOn the NUC:\n${three}`;
      expect(await importedHostLocations(text)).toEqual([
        'On the big Dell',
        'On the big Dell',
        'On the NUC',
      ]);
      expect(await importedHostLocations(`${text}VIP 10.0.0.9`)).toHaveLength(3);
      expect(await designFromHostList(`${one}${two}${three}`)).toEqual(
        await designFromHostList('master1 10.0.0.1\nmaster2 10.0.0.2\nmaster3 10.0.0.3'),
      );
    }
});

it.each([
  ['API endpoint: 10.0.0.9:6443 (kube-vip)\nname,ip\ncp1,10.0.0.1\ncp2,10.0.0.2', 'kube-vip'],
  [
    'name,ip,role,notes\ncp1,10.0.0.1,master,\nlb1,10.0.0.2,lb,active; VIP 10.0.0.9\nlb2,10.0.0.3,lb,',
    'vip',
  ],
])('reads the VIP in %j', async (text, kind) => {
  const { endpoints, checks } = await designFromHostList(text);
  expect(endpoints).toMatchObject([{ kind, address: '10.0.0.9' }]);
  expect(checks.leftOut).toBeUndefined();
});

it.each(['worker,VIP 10.0.0.9', 'lb,ingress VIP 10.0.0.9', 'lb,old VIP 10.0.0.9'])(
  'does not take the remark in “%s” for the VIP of the API',
  async (cells) => {
    const { endpoints } = await designFromHostList(
      `name,ip,role,notes\ncp1,10.0.0.1,master,\nx1,10.0.0.2,${cells}`,
    );
    expect(JSON.stringify(endpoints)).not.toContain('10.0.0.9');
  },
);

it('first asks the question that a failing verdict names', async () => {
  const design = await designFromHostList(
    'name,ip,role,section\ncp1,10.0.0.1,master,s1\ncp2,10.0.0.2,master,s2\nlb1,10.0.0.3,lb,s1\nlb2,10.0.0.4,lb,s2\napi,10.0.0.9,vip,',
  );
  const { sentence, facts } = judge(indexTopology(design));
  expect(renderMessage(sentence, 'en')).toContain('unless etcd runs on other hosts');
  expect(facts[0]?.fact).toBe('etcd-placement');
});

it.each([' # %', ' (%)', ' on %', ' - runs on the %'])(
  'takes the remark “%s” after a host as its hypervisor',
  async (form) => {
    const text = ['Dell', 'Dell', 'NUC']
      .map((name, at) => `master${at} 10.0.0.1${at}${form.replace('%', name)}`)
      .join('\n');
    const locations = await importedHostLocations(text, 'list:3=hypervisor', 'confirm');
    expect(locations.map((name) => name?.split(' ').at(-1))).toEqual(['Dell', 'Dell', 'NUC']);
  },
);

it.each([
  'Leeds\nname,ip\ncp1,10.0.0.1\ncp2,10.0.0.2\nYork\nname,ip\ncp3,10.0.0.3',
  'NAME  IP\n# Leeds\ncp1   10.0.0.1\ncp2   10.0.0.2\n# York\ncp3   10.0.0.3',
  'Plan\nLeeds\nMasters:\na1 10.0.0.1\na2 10.0.0.2\nYork\nMasters:\na3 10.0.0.3',
])('keeps the headings of %j', async (text) => {
  expect(await importedHostLocations(text)).toEqual(['Leeds', 'Leeds', 'York']);
});

it('says that it has not used a network below the table', async () => {
  writeFileSync('a.csv', 'name,ip\ncp1,10.0.0.1\ncp2,10.0.0.2\n\nPod network: 10.42.0.0/16');
  const { out, err } = await runCli('edit b.json --start a.csv');
  expect(out + err).toMatch(/Line 5 of the host list is not a regular row/);
});

it('does not name a VIP that the verdict only assumes', async () => {
  const design = await designFromHostList(
    'name,role,hypervisor\nlb1,lb,hv1\nlb2,lb,hv1\ncp1,master,hv1\ncp2,master,hv2\ncp3,master,hv3',
  );
  expect(renderMessage(judge(indexTopology(design)).sentence, 'en')).toBe(
    'Fails if hv1 is lost: clients do not fail over to another load balancer',
  );
});

it('does not put the hosts that it assumes into the only known zone', async () => {
  const design = await designFromHostList('name,zone\ncp1,\ncp2,\ncp3,Paris');
  expect(renderMessage(judge(indexTopology(design)).sentence, 'en')).not.toContain('Paris');
});

it.each([
  ['', '', 'DEAD'],
  ['4 cpu 8GB', '2 cpu 4GB', '8 cpu 8GB'],
  ['- old laptop under the desk', '- new one', '- VM on nas'],
])('makes no locations of the words %j, %j and %j', async (...remarks) => {
  const { failureDomains, components } = await designFromHostList(
    remarks.map((remark, at) => `cp${at} 10.0.0.1${at} ${remark}`).join('\n'),
  );
  expect(failureDomains).toEqual([]);
  expect(components.filter(({ kind }) => kind === 'control-plane')).toHaveLength(3);
});

it.each(['pve% 10.0.0.10%', '## pve% - 10.0.0.10%', 'pve% (10.0.0.10%):'])(
  'reads the heading “%s”',
  async (form) => {
    const [one, two] = ['1', '2'].map((at) => form.replaceAll('%', at));
    expect(
      await importedHostLocations(
        `${one}\ncp1 10.0.0.1\ncp2 10.0.0.2\n${two}\ncp3 10.0.0.3`,
        'confirm',
      ),
    ).toEqual(['pve1', 'pve1', 'pve2']);
  },
);

it('reads one table for each site as one cluster', async () => {
  const head = '| Name | IP |\n|---|---|';
  const text = `# Plan\nAPI VIP: 10.0.0.9\n\n## Leeds\n${head}\n| cp1 | 10.0.0.1 |\n| cp2 | 10.0.0.2 |\n\n## York\n${head}\n| cp3 | 10.0.0.3 |`;
  expect(await importedHostLocations(text)).toEqual(['Leeds', 'Leeds', 'York']);
});

it.each([
  '- lb1 10.0.0.5 (haproxy)\n- lb2 10.0.0.6 (haproxy)\n- cp1 10.0.0.1\n- cp2 10.0.0.2',
  'name,role\ncp1,master\ncp2,\nworker1,worker\nworker2,',
])('is complete if the names confirm the roles: %j', async (text) => {
  expect(await importedHostLocations(text)).toHaveLength(4);
});

it.each([
  'Rack A: cp-1 (10.0.0.1), lb-1 (10.0.0.2)\n\nFloating IP 10.0.0.9 (keepalived). Ask Tom for the logins.',
  'name,ip,role\ncp1,10.0.0.1,master\nlb1,10.0.0.2,lb\nk8s-lb,10.0.0.9,VIP，不占用机器',
  'cp1 10.0.0.1\nlb1 10.0.0.2\nThe VIP is 10.0.0.9. cp1 and lb1 are on one box for now.',
  '2 NUCs, kube-vip on 10.0.0.9\ncp1 10.0.0.1\ncp2 10.0.0.2',
  'name,ip,role\ncp1,10.0.0.1,master\nlb1,10.0.0.2,lb\napi,10.0.0.9,floating IP',
  'm1, master, Leeds\nlb1, nginx, York\nVIP: 10.0.0.9',
  'name,role\nm1,master\nlb1,nginx\nVIP: 10.0.0.9',
  'cp1 10.0.0.1\ncp2 10.0.0.2\nkube-vip on 10.0.0.9',
  'cp1 10.0.0.1\nlb1 10.0.0.2\nDie VIP ist 10.0.0.9 (keepalived).',
  'API endpoint: k8s.example.com (10.0.0.9, VIP)\nname,ip\ncp1,10.0.0.1\nlb1,10.0.0.2',
  'VM,IP,Annotation\ncp1,10.0.0.1,\nprd-haproxy-01,10.0.0.2,keepalived VIP 10.0.0.9',
])('finds the VIP in %j', async (text) => {
  const { endpoints, hosts, checks } = await designFromHostList(text);
  expect([endpoints, hosts.length]).toMatchObject([[{ address: '10.0.0.9' }], 2]);
  expect(checks.leftOut?.filter(({ kind }) => !kind.startsWith('guessed-')) ?? []).toEqual([]);
});

it('proposes no address of a row that it could not use', async () => {
  const { hosts, endpoints } = await designFromHostList(
    'name,ip,role\ncp1,10.0.0.11,master\ncp2,10.0.0.12,master\nx1,10.0.0.10,Drucker',
    'front:kubeVip',
  );
  expect(JSON.stringify([hosts, endpoints])).not.toContain('"10.0.0.10"');
});

it('does not claim to know the address that clients use', async () => {
  writeFileSync(
    'c.csv',
    'name,ip,notes\ncp1,10.0.0.1,\ncp2,10.0.0.2,new disk\ncp3,10.0.0.3,loud fan',
  );
  await runCli('edit c.json --start c.csv');
  const { out } = await runCli('edit c.json --list offers');
  expect(out).toContain('If clients currently use 10.0.0.1');
});

it('keeps the DNS name in the line of the VIP', async () => {
  const { cluster, checks } = await designFromHostList(
    'API: k8s.corp.internal (VIP 10.0.0.9)\ncp1 10.0.0.1\nlb1 10.0.0.2',
  );
  expect([cluster.endpoint, checks.leftOut]).toEqual(['k8s.corp.internal', undefined]);
});

it('does not report a template without a role as failed', async () => {
  const { hosts } = await designFromHostList(
    'VM,Powerstate,IP\ncp1,poweredOn,10.0.0.1\ncp2,poweredOn,10.0.0.2\nubuntu-tmpl,poweredOff,',
  );
  expect(hosts.flatMap(({ faults = [] }) => faults)).toEqual([]);
});

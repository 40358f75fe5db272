import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { buildDesignBundle } from '../../src/bundle/design-bundle.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { readmeSteps } from '../../src/testing/outputs/readme-steps.ts';
import {
  behindPair,
  copyStep,
  designOf,
  designs,
  playbookStep,
  typedStep,
  unpackConfigFiles,
} from './config-files.ts';
import { describeWith } from './tools.ts';

const haproxy = '/etc/haproxy/haproxy.cfg';
const keepalived = '/etc/keepalived/keepalived.conf';
const k3s = '/etc/rancher/k3s/config.yaml';
const containerd = '/etc/containerd/config.toml';
const ingress = 'frontend api\n bind *:6443\nfrontend ingress\n bind *:80,[::]:443 ssl # web\n';
const otherCluster =
  'listen old\n bind *:6443\n server a 10.7.0.21:6443 check\n server b 10.7.0.22:6443 check\n';

function write(file: string, text: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** Unpacks a design, and gives the host `name` these files. */
function hostInUse(design: Topology, name: string, files: Readonly<Record<string, string>>) {
  const unpacked = unpackConfigFiles(design);
  const fileOn = (file: string): string => `${unpacked.root}/hosts/${name}${file}`;
  for (const [file, text] of Object.entries(files)) write(fileOn(file), text);
  return {
    ...unpacked,
    fileOn,
    isWhole: () =>
      Object.entries(files).every(([file, text]) => readFileSync(fileOn(file), 'utf8') === text),
  };
}

function withNginx(): Topology {
  const design = designOf(behindPair());
  for (const each of design.components) if (each.kind === 'load-balancer') each.software = 'nginx';
  return design;
}

const kubeVip = '/var/lib/rancher/k3s/server/manifests/kube-vip.yaml';
const cases = [
  ['an ingress', designs['stacked etcd'], 'lb-2', { [haproxy]: ingress }, '443,80'],
  [
    'other services on the same ports',
    designs['stacked etcd'],
    'lb-2',
    {
      [haproxy]:
        'listen other\n bind 10.0.0.81:6443\n bind ipv6@:::6443\nlisten stats\n bind :8404',
    },
    '10.0.0.81:6443,8404,:::6443',
  ],
  [
    'a second VIP in an included file',
    designs['stacked etcd'],
    'lb-2',
    {
      [keepalived]: 'include conf.d/*.conf\r\n! virtual_ipaddress {\r\n! 10.0.0.7\r\n',
      '/etc/keepalived/conf.d/web.conf':
        'vrrp_instance W { virtual_ipaddress { 10.0.0.100/24 dev eth0\n FD00::5 }\n unicast_peer {\n 10.0.0.8\n } }',
    },
    'fd00::5',
  ],
  [
    'a site that NGINX includes',
    withNginx,
    'lb-2',
    {
      '/etc/nginx/nginx.conf': 'http { include /etc/nginx/own/*; }',
      '/etc/nginx/own/wiki': 'server { listen 8443 ssl; listen [::]:8443; }',
    },
    '8443',
  ],
  [
    'the API of another cluster',
    designs['stacked etcd'],
    'lb-2',
    { [haproxy]: otherCluster },
    '10.7.0.21,10.7.0.22',
  ],
  [
    'the API of another cluster behind NGINX',
    withNginx,
    'lb-2',
    {
      '/etc/nginx/nginx.conf':
        'stream { upstream old { server 10.7.0.21:6443; } server { listen 6443; proxy_pass old; } }',
    },
    '10.7.0.21',
  ],
  [
    'keys of k3s',
    designs.k3s,
    'master-3',
    { [k3s]: 'node-name: "master-3" # same\ndata-dir: /data\ntoken: hunter2\nnode-ip: 10.9.9.9\n' },
    'data-dir,node-ip,token',
  ],
  [
    'the VIP of kube-vip',
    designs.k3s,
    'master-3',
    { [kubeVip]: 'env:\n- name: vip_address\n  value: "10.0.0.99"\n- name: port\n  value: "1"\n' },
    '10.0.0.99',
  ],
] as const;

describeWith(['namespaces'], 'copy.sh on a host in use', () => {
  it.each(cases)(
    'changes nothing until the operator drops %s',
    async (_, design, name, files, losses) => {
      const { type, printed, wrongFiles, isWhole } = hostInUse(design(), name, files);
      const all = wrongFiles();
      const copy = copyStep(name);
      expect(await type([copy])).toBe(false);
      expect(printed()).toMatch(new RegExp(`^${name}: /\\S+ would `));
      expect(printed()).not.toContain('hunter2');
      expect([wrongFiles(), isWhole()]).toEqual([all, true]);
      const [advice = ''] = /sh tools\/copy\.sh --drop .*/.exec(printed()) ?? [];
      expect(advice).toBe(`sh tools/copy.sh --drop ${losses} ${name}`);
      expect((await type([typedStep(advice), copy])) || printed()).toBe(true);
      expect(wrongFiles(name)).toEqual([]);
    },
  );

  it('changes no other host either, also if the operator drops something else', async () => {
    const hosts = hostInUse(designs['stacked etcd'](), 'lb-2', { [haproxy]: ingress });
    const { type, printed, wrongFiles, isWhole } = hosts;
    const all = wrongFiles();
    expect(await type([copyStep()])).toBe(false);
    expect(printed()).toMatch(/^lb-2: \/\S+ would [^]*sh tools\/copy\.sh --drop 443,80\n/);
    expect(await type([copyStep('--drop 22', 'lb-1', 'lb-2')])).toBe(false);
    expect([wrongFiles(), isWhole()]).toEqual([all, true]);
    expect((await type([copyStep('--drop 443,80')])) || printed()).toBe(true);
    expect(wrongFiles()).toEqual([]);
  });

  it('asks nothing about a section that the new file has too', async () => {
    const { type, printed } = hostInUse(designs['stacked etcd'](), 'lb-1', { [haproxy]: ingress });
    const add = typedStep(
      `printf 'listen web\\n bind :80\\n bind :::443\\n' >>hosts/lb-1${haproxy}`,
    );
    expect((await type([add, copyStep('lb-1')])) || printed()).toBe(true);
  });

  it('refuses a keepalived.conf that has been put back from an earlier export', async () => {
    const { type, printed, wrongFiles } = unpackConfigFiles(designs['stacked etcd']());
    const all = wrongFiles();
    const putBack = typedStep(`sed -i s/10.0.0.100/10.0.0.99/ hosts/lb-2${keepalived}`);
    expect(await type([putBack, copyStep('lb-1', 'lb-2')])).toBe(false);
    expect(printed()).toMatch(/hosts\/lb-2\S+ lacks the VIP 10\.0\.0\.100/);
    expect(wrongFiles()).toEqual(all);
  });

  it.each([
    ['files', '', 'lb-2'],
    ['keys', ' --keys', 'etcd-2'],
  ])('sends no %s while a host has another name', async (_, option, name) => {
    const design = designs['external etcd']();
    const hosts = hostInUse(design, name, { '/hostname': 'Billing-DB.corp' });
    const { type, printed, wrongFiles, root } = hosts;
    const all = wrongFiles();
    expect((await type([typedStep('sh pki/gen-certs.sh private')])) || printed()).toBe(true);
    const both = `etcd-1 ${name}`;
    expect(await type([typedStep(`sh tools/copy.sh${option} ${both}`)])).toBe(false);
    expect(printed()).toMatch(/-2 at 10\.0\.0\.\d+: this is billing-db\.corp.*set-hostname/);
    expect(printed()).toContain(
      `sh tools/copy.sh${option} --drop ${name}:billing-db.corp ${both}\n`,
    );
    expect([wrongFiles(), existsSync(`${root}/hosts/etcd-1/etc/etcd`)]).toEqual([all, false]);
    const confirmed = copyStep(`--drop ${name}:billing-db.corp`, name);
    expect((await type([confirmed])) || printed()).toBe(true);
    expect(wrongFiles(name)).toEqual([]);
  });

  it('stops while a master runs another Kubernetes version than the design has', async () => {
    const design = designOf(behindPair(), { kubernetesVersion: '1.36.4' });
    const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
    const running = (tag: string) => `    image: registry.k8s.io/kube-apiserver:${tag}\n`;
    const hosts = hostInUse(design, 'master-2', { [manifest]: running('v1.36.41') });
    const { type, printed, wrongFiles, fileOn } = hosts;
    const all = wrongFiles();
    expect(await type([copyStep('master-1', 'master-2')])).toBe(false);
    expect(printed()).toMatch(/master-2: .*v1\.36\.41.*v1\.36\.4\n.*kubernetesVersion=1\.36\.41,/);
    expect(wrongFiles()).toEqual(all);
    expect((await type([copyStep('--drop v1.36.41', 'master-2')])) || printed()).toBe(true);
    write(fileOn(manifest), running('v1.36.4'));
    expect((await type([copyStep('master-2')])) || printed()).toBe(true);
  });

  it.each([
    ['one worker fewer', (text: string) => `${text}10.0.0.77 worker-7\n`, false],
    ['a replaced worker', (text: string) => text.replace('worker-1', 'worker-7'), true],
  ])('compares the hosts of an existing cluster with a design that has %s', async (_, edit, ok) => {
    const hosts = hostInUse(designs['stacked etcd'](), 'master-2', {});
    const { type, printed, fileOn } = hosts;
    const copy = copyStep('master-2');
    expect((await type([copy])) || printed()).toBe(true);
    const names = fileOn('/etc/kubernetes/quorate-hosts');
    write(names, edit(readFileSync(names, 'utf8')));
    write(fileOn('/etc/kubernetes/admin.conf'), '');
    expect(await type([copy])).toBe(ok);
    expect(readFileSync(names, 'utf8').includes('worker-7')).toBe(!ok);
    expect(/does not match the cluster[^]*--drop worker-7 master-2\n/.test(printed())).toBe(!ok);
    expect((await type([copyStep('--drop worker-7', 'master-2')])) || printed()).toBe(true);
  });

  it('copies to no host while one cannot be checked', async () => {
    const { type, printed, root } = unpackConfigFiles(designs['stacked etcd']());
    writeFileSync(`${root}/hosts/worker-1`, '');
    expect(await type([copyStep('lb-1', 'worker-1')])).toBe(false);
    expect(printed()).toContain('cannot be checked: worker-1');
    expect(existsSync(`${root}/hosts/lb-1${haproxy}`)).toBe(false);
  });

  it('refuses a file of an earlier zip, but copies one of the operator', async () => {
    const { type, printed, root } = unpackConfigFiles(designs.RKE2());
    const copy = copyStep('master-1');
    const left = `${root}/zip/hosts/master-1${kubeVip}`;
    write(left, '# Made by Quorate 0.13.0.\n');
    expect(await type([copy])).toBe(false);
    expect(printed()).toMatch(/^hosts\/master-1\/.*kube-vip\.yaml\n.*not from this export/);
    write(left, '# mine\n');
    expect((await type([copy])) || printed()).toBe(true);
    expect(existsSync(`${root}/hosts/master-1${kubeVip}`)).toBe(true);
  });

  it('stops while a server has the kube-vip of an earlier choice', async () => {
    const manifest = kubeVip.replace('k3s', 'rke2');
    const files = { [manifest]: '# Made by Quorate 0.13.0.\n' };
    const { type, printed, wrongFiles } = hostInUse(designs.RKE2(), 'master-2', files);
    const all = wrongFiles();
    expect(await type([copyStep('master-1', 'master-2')])).toBe(false);
    expect(printed()).toContain(`master-2: Left over: ${manifest}`);
    expect(wrongFiles()).toEqual(all);
    expect(await type([typedStep(`rm ${manifest}`, 'master-2'), copyStep('master-2')])).toBe(true);
  });

  it('leaves an etcd alone that Quorate did not set up, if the cluster runs', async () => {
    const design = designs['external etcd']();
    design.checks.running = true;
    const unit = '/etc/systemd/system/etcd.service';
    const own = { [unit]: '[Service]\nExecStart=/usr/bin/etcd --data-dir /data/etcd\n' };
    const { type, printed, wrongFiles, isWhole } = hostInUse(design, 'etcd-2', own);
    const copy = copyStep('etcd-1', 'etcd-2');
    expect((await type([copy, copy])) || printed()).toBe(true);
    expect(isWhole()).toBe(true);
    expect(wrongFiles('etcd-1', 'etcd-2').toSorted()).toEqual([
      'etcd-2/etc/etcd/etcd.env',
      `etcd-2${unit}`,
    ]);
  });

  it('leaves the nodes of a running k3s alone, and gives a new one its files', async () => {
    const design = designs.k3s();
    design.checks.running = true;
    const hosts = hostInUse(design, 'master-2', { [k3s]: 'data-dir: /data\n' });
    const { type, printed, wrongFiles, isWhole, root, readme } = hosts;
    // A node that has only flags, and no config.
    write(`${root}/hosts/master-1/etc/rancher/node/password`, 'x');
    // A new node, which has the files of an earlier copy.
    write(`${root}/hosts/master-3${k3s}`, '# Made by Quorate 0.13.0.\nnode-name: master-3\n');
    expect((await type([copyStep()])) || printed()).toBe(true);
    expect(printed()).toMatch(/Leaves \S+config\.yaml alone.*quorate plan/);
    expect(isWhole()).toBe(true);
    expect(wrongFiles().toSorted()).toEqual(
      ['master-1', 'master-2'].flatMap((name) => [name + k3s, name + kubeVip]),
    );
    expect(existsSync(`${root}/zip/hosts/master-1/first-start.yaml`)).toBe(false);
    const joins = readmeSteps(readme).filter(({ block }) => block?.includes('get.k3s.io'));
    const onNode = joins.find(({ hosts: names }) => names.includes('master-1'))!;
    expect(await type([{ ...onNode, hosts: ['master-1'] }])).toBe(false);
    expect(printed()).toContain('k3s has run on this host already');
  });
});

describeWith(['namespaces', 'nginx'], 'copy.sh on a fresh host', () => {
  it('asks nothing about the stock site of NGINX, until it is edited', async () => {
    const site = '/etc/nginx/sites-available/default';
    expect(readFileSync(site, 'utf8')).toContain('listen 80');
    const { type, printed } = unpackConfigFiles(withNginx());
    expect(
      await type([typedStep(`echo '# ours' >>${site}`, 'lb-2'), copyStep('lb-1', 'lb-2')]),
    ).toBe(false);
    expect(printed().match(/.* would .*/g)).toEqual([
      'lb-2: /etc/nginx/nginx.conf would lose port 80',
    ]);
  });
});

describeWith(['namespaces', 'containerd'], 'a host with a config of containerd', () => {
  /** Writes the config as kubeadm's guide says, and applies `edit` to it. */
  const configure = (edit: string) =>
    typedStep(
      `containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/; ${edit}' >${containerd}`,
      'worker-1',
    );
  const copy = copyStep('worker-1');
  const moveRoot = configure('s|^root = .*|root = "/data/containerd"|');

  it.each([
    ['only defaults', ''],
    ['Docker’s switch for CRI', 's/^disabled_plugins = .*/disabled_plugins = ["cri"]/'],
  ])('gets the copy without a question if the config has %s', async (_, edit) => {
    const { type, printed, wrongFiles } = unpackConfigFiles(designs['stacked etcd']());
    expect((await type([configure(edit), copy])) || printed()).toBe(true);
    expect(wrongFiles('worker-1')).toEqual([]);
  });

  it('keeps its own settings until the operator drops them', async () => {
    const { type, printed, wrongFiles } = unpackConfigFiles(designs['stacked etcd']());
    const login = typedStep(
      `printf '[plugins.cri.registry.configs.a.auth]\\n  password = "hunter2"\\n' >>${containerd}`,
      'worker-1',
    );
    const all = wrongFiles();
    expect(await type([moveRoot, login, copy])).toBe(false);
    expect(printed()).toContain('sh tools/copy.sh --drop password,root worker-1\n');
    expect(printed()).not.toContain('hunter2');
    expect(wrongFiles()).toEqual(all);
    expect(await type([copyStep('--drop password,root', 'worker-1'), copy])).toBe(true);
  });

  it.each([
    ['stops before it would replace the config', 'false', true],
    ['asks nothing about a config that it keeps', 'true', false],
  ])('install.sh %s', async (_, systemd, asks) => {
    const design = designs['stacked etcd']();
    const own = `version = 2\nroot = "/data"\n[plugins."io.containerd.grpc.v1.cri".cni]\nbin_dir = "/opt/cni/bin"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]\nSystemdCgroup = ${systemd}\n`;
    const { type, printed, isWhole, fileOn } = hostInUse(design, 'worker-1', { [containerd]: own });
    for (const { path: file, content } of buildDesignBundle(design, 'en').files)
      if (file.startsWith('hosts/worker-1/')) write(fileOn(`/root/${file.slice(6)}`), content);
    const install = `unshare --uts sh -c 'hostname worker-1; sh worker-1/install.sh --dry-run'`;
    await type([typedStep(install, 'worker-1')]);
    expect(printed().includes('install.sh --drop root\n')).toBe(asks);
    expect(isWhole()).toBe(true);
  });
});

describeWith(['namespaces', 'ansible-inventory'], 'Ansible on a host in use', () => {
  it('changes no host until the operator drops the ports', async () => {
    const design = designs['stacked etcd']();
    const { type, printed, wrongFiles, root, keepOnly } = hostInUse(design, 'lb-2', {
      [haproxy]: ingress,
    });
    keepOnly('lb-2', haproxy);
    const all = wrongFiles();
    expect(await type([playbookStep(root, '-l lb-1,lb-2')])).toBe(false);
    expect(printed()).toContain('would lose port 443');
    expect(wrongFiles()).toEqual(all);
    expect((await type([playbookStep(root, '-l lb-2 -e drop=443,80')])) || printed()).toBe(true);
    expect(wrongFiles()).toEqual(all.filter((file) => file !== `lb-2${haproxy}`));
  });

  it('changes no host while one has another name', async () => {
    const hosts = hostInUse(designs['stacked etcd'](), 'lb-2', { '/hostname': 'billing-db' });
    const { type, printed, wrongFiles, root } = hosts;
    const all = wrongFiles();
    expect(await type([playbookStep(root, '-l lb-1,lb-2')])).toBe(false);
    expect(printed()).toContain('Wrong host: this is billing-db');
    expect(wrongFiles()).toEqual(all);
  });
});

describeWith(['namespaces'], 'install.sh on a host in use', () => {
  it('changes nothing, and names the command that drops the ports', async () => {
    const design = designs['stacked etcd']();
    const { type, printed, isWhole, fileOn } = hostInUse(design, 'lb-1', { [haproxy]: ingress });
    for (const { path: file, content } of buildDesignBundle(design, 'en').files)
      if (file.startsWith('hosts/lb-1/')) write(fileOn(`/root/${file.slice(6)}`), content);
    const install = (options: string) =>
      typedStep(`unshare --uts sh -c 'hostname lb-1; sh lb-1/install.sh ${options}'`, 'lb-1');
    expect(await type([install('')])).toBe(false);
    expect(printed()).toContain('sh /root/lb-1/install.sh --drop 443,80\n');
    expect(isWhole()).toBe(true);
    const before = printed().length;
    await type([install('--dry-run --drop 443,80')]);
    expect(printed().slice(before)).not.toMatch(/would lose|usage/);
  });
});

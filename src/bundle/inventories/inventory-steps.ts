import { installers, type InventoryId } from '../../design/model/control-plane/installer.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { installerRelease } from '../../design/model/releases/installers.ts';
import { isRoot, usualAccess } from '../../design/site/access.ts';
import { kubernetesRelease } from '../../design/site/kubernetes-release.ts';
import { inventoryPluginOf } from '../../design/site/network-plugin.ts';
import { hereDocument, sh } from '../../format/shell.ts';
import { printYaml } from '../../format/yaml.ts';
import { type Inline, joinSentences, inlineCode } from '../../report/blocks/inline.ts';
import { postInstallReadmeSteps } from '../distribution-configs/closing.ts';
import { makeSecretsFolder, type InstallerGuide } from '../distribution-configs/distribution.ts';
import {
  apiEndpointSans,
  apiUrlForClients,
  printKubeconfig,
  type ClusterNodes,
} from '../distribution-configs/nodes.ts';
import type { ExportContext } from '../exporter.ts';
import { describeLogin } from '../runbook/on-script.ts';
import { chainCommands, onAll, onHost } from '../shell/remote.ts';
import { hostFiles, kubeaszClusterName, kubekeyConfigFile } from './host-files.ts';
import { ownTaskSteps } from '../draft/own-tasks.ts';
import type { ReadmeStep } from '../documents/readme-step.ts';
import { closingTexts } from '../closing/readme-texts.ts';

/** The computer on which each installer runs. */
const computers = localizedTexts({
  kubespray:
    'Run all commands from this directory, on a computer with git, kubectl and Python 3.11 to 3.13.',
  kubekey:
    'Run all commands from this directory, as root on a Linux computer with curl, sudo and kubectl.',
  kubeasz:
    'Run all commands from this directory, as root on a separate Linux host with curl and kubectl. **kubeasz installs Docker on that host, and overwrites its `/root/.kube/config`.** The nodes pull their images from that host on `tcp/5000`, so keep the host running and open that port too. The connections table omits this port, because the host is not in the design.',
});

const texts = localizedTexts({
  login: '`./on` runs a command on hosts as root. Use it to check that you can log in.',
  loginTitle: 'Check that you can log in to the hosts',
  loggedIn: 'Each host should print its name.',
  noLogin: 'Otherwise, check that host’s address in the design, and your SSH key.',
  prepareTitle: 'Prepare the installer',
  hasFile: 'The commands should finish without an error, and {file} should exist.',
  stopped: 'If you see an error, fix the cause, and continue from the line that failed.',
  installed: '{installer} should finish with no failed hosts. This can take a long time.',
  notInstalled:
    'Otherwise, the output shows which task failed on which host. Fix the cause, and see the {installer} documentation for how to continue.',
  needsRoot:
    'kubeasz itself logs in to every host as root, with the key in `/root/.ssh`, regardless of the SSH user in the design.',
  getKubespray:
    'Get Kubespray {release} and the version of Ansible that it needs. They go into `private/`, which git ignores, because Kubespray saves secrets next to its inventory.',
  copyInventory:
    'Copy the whole inventory. Without the `group_vars` directory, Kubespray would ignore your API endpoint, networks and etcd placement.',
  getKubekey:
    'Get KubeKey {release}. On an Arm computer, replace `amd64` with `arm64`. Keep `private/`, because KubeKey saves the cluster’s keys there. That directory is ignored by git.',
  getKubeasz:
    'Get kubeasz {release} with Kubernetes {version}, and start its container. First check that the `easzlab/kubeasz-k8s-bin` image has a tag for this version. If it does not, use the nearest version. `ezdown` sets up the registry mirror `docker.1ms.run`, unless you specify another one with `-m`.',
  configureKubeasz:
    'Create the cluster directory. The commands copy the inventory into it, and write the Kubernetes version and the names for the API server certificate into `config.yml`.',
  install: 'Install the cluster.',
  names: 'The API server certificate will also be valid for {names}.',
  kubeconfig:
    'Get the kubeconfig, and list the nodes through {url}. This file gives full access to the cluster.',
  dns: '`tools/spread-dns.sh` keeps at least two CoreDNS pods on different hosts. Running {installer} again can undo this, so rerun the script after each run.',
  etcd: '{installer} determines the etcd version and the lifetime of the etcd certificates.',
  tainted:
    'The design has no workers, and {installer} does not schedule ordinary pods on the masters. Add workers, or remove the `node-role.kubernetes.io/control-plane` taint.',
});

/** The step that says where the commands run, and checks the login. */
export function inventoryLoginStep(id: InventoryId, { site }: ExportContext): ReadmeStep {
  const { access } = site;
  const login = [
    ...(id === 'kubeasz' && isRoot(access) ? [] : [describeLogin(access)]),
    ...(id === 'kubeasz' ? [texts.needsRoot] : []),
  ];
  const hosts = site.hosts.filter(
    (at) => at.loadBalancer ?? at.controlPlane ?? at.etcd ?? at.worker,
  );
  return {
    title: texts.loginTitle,
    text: joinSentences(computers[id], ...login, texts.login),
    commands: [onAll(hosts, 'uname -n')],
    expected: texts.loggedIn,
    ifFails: texts.noLogin,
  };
}

/** A step that prepares the installer, and has worked if it leaves `file`. */
function preparationStep(text: Inline, file: string, lines: readonly string[]): ReadmeStep {
  return {
    title: texts.prepareTitle,
    text,
    commands: chainCommands(lines),
    expected: message(texts.hasFile, { file: inlineCode(file) }),
    ifFails: texts.stopped,
  };
}

interface Procedure {
  readonly prepare: readonly ReadmeStep[];
  readonly install: string;
  /** The administrator's kubeconfig on a master, if it is not kubeadm's. */
  readonly kubeconfig?: string;
  /** The folder of kubectl on a master, if it is not in the `PATH`. */
  readonly programs?: string;
}

const procedures: Readonly<
  Record<InventoryId, (nodes: ClusterNodes, release: string) => Procedure>
> = {
  /** Source: kubernetes-sigs/kubespray, docs/ansible/ansible.md. */
  kubespray: ({ site }, release) => ({
    prepare: [
      preparationStep(
        message(texts.getKubespray, { release }),
        'private/venv/bin/ansible-playbook',
        [
          makeSecretsFolder,
          `git clone --depth 1 --branch ${release} https://github.com/kubernetes-sigs/kubespray.git private/kubespray`,
          'python3 -m venv private/venv',
          'private/venv/bin/pip install -r private/kubespray/requirements.txt',
        ],
      ),
      preparationStep(texts.copyInventory, 'private/kubespray/inventory/cluster/group_vars', [
        'cp -R tools/kubespray/inventory/. private/kubespray/inventory/cluster',
      ]),
    ],
    // `-u`, because `ansible_user: root` in the inventory would override the `-u` of users' scripts.
    install: `(cd private/kubespray && ../venv/bin/ansible-playbook -i inventory/cluster/hosts.yaml -u ${sh(site.access.user)} -b cluster.yml)`,
  }),
  /** Source: kubesphere/kubekey, docs/en/installation/online.md and hack/downloadKubekey.sh. */
  kubekey: (_, release) => ({
    prepare: [
      preparationStep(message(texts.getKubekey, { release }), 'private/kk', [
        makeSecretsFolder,
        `curl -sSfL -o private/kubekey.tar.gz https://github.com/kubesphere/kubekey/releases/download/${release}/kubekey-${release}-linux-amd64.tar.gz`,
        'tar -xzf private/kubekey.tar.gz -C private',
      ]),
    ],
    install: `(cd private && ./kk create cluster -i ../${hostFiles.kubekey} -c ../${kubekeyConfigFile})`,
  }),
  /** Source: easzlab/kubeasz, ezdown, ezctl and docs/setup/00-planning_and_overall_intro.md. */
  kubeasz: (nodes, release) => {
    const { cluster, site } = nodes;
    const name = kubeaszClusterName(cluster);
    const folder = `/etc/kubeasz/clusters/${name}`;
    const { tag: version } = kubernetesRelease(cluster);
    const plugin = inventoryPluginOf(cluster);
    const { port } = site.access;
    // These go into `config.yml`, because ezctl lets that file override the inventory.
    const value = { K8S_VER: version.slice(1), MASTER_CERT_HOSTS: apiEndpointSans(nodes) ?? [] };
    return {
      prepare: [
        preparationStep(message(texts.getKubeasz, { release, version }), '/etc/kubeasz/ezctl', [
          makeSecretsFolder,
          `curl -sSfL -o private/ezdown https://github.com/easzlab/kubeasz/releases/download/${release}/ezdown`,
          `bash private/ezdown -D -k ${version}`,
          ...(plugin === 'calico' ? [] : [`bash private/ezdown -X ${plugin}`]),
          'bash private/ezdown -S',
        ]),
        preparationStep(texts.configureKubeasz, `${folder}/config.yml`, [
          `docker exec kubeasz ezctl new ${name}`,
          `cp ${hostFiles.kubeasz} ${folder}/hosts`,
          `sed -i -e '/^K8S_VER:/d' -e '/^MASTER_CERT_HOSTS:/,/^$/d' ${folder}/config.yml`,
          hereDocument(`cat >>${folder}/config.yml`, printYaml([{ value }])),
        ]),
      ],
      // Always root, because roles/prepare reads `SSH_CLIENT`, which sudo removes.
      install: `docker exec -it kubeasz ezctl setup ${name} all -u root${port === usualAccess.sshPort ? '' : ` -e ansible_port=${port}`}`,
      kubeconfig: '/root/.kube/config',
      programs: '/opt/kube/bin',
    };
  },
};

/** The README's steps and facts for Kubespray, KubeKey or kubeasz. */
export function inventoryGuide(id: InventoryId, nodes: ClusterNodes): InstallerGuide {
  const { name: installer, usesKubeadm } = installers[id];
  const procedure = procedures[id](nodes, installerRelease(id));
  const { prepare, install, programs, kubeconfig = '/etc/kubernetes/admin.conf' } = procedure;
  const [master] = nodes.masters;
  const names = apiEndpointSans(nodes)?.map((each) => inlineCode(each));
  const tasks = ownTaskSteps(nodes.index, 'before');
  const hasEtcdImage = id === 'kubekey' && nodes.etcd.placement === 'stacked';
  return {
    steps: [
      // kubeasz has its settings only after `prepare`. Kubespray copies its inventory there.
      ...(id === 'kubeasz' ? [...prepare, ...tasks] : [...tasks, ...prepare]),
      {
        title: closingTexts.createTitle,
        text: joinSentences(texts.install, names !== undefined && message(texts.names, { names })),
        commands: [install],
        expected: message(texts.installed, { installer }),
        ifFails: message(texts.notInstalled, { installer }),
      },
      ...ownTaskSteps(nodes.index, 'after'),
      ...postInstallReadmeSteps(id, nodes, {
        variables: `${programs ? `PATH=$PATH:${programs} ` : ''}KUBECONFIG=${kubeconfig}`,
        through: master,
      }),
      {
        title: closingTexts.connectTitle,
        text: message(texts.kubeconfig, { url: inlineCode(apiUrlForClients(nodes)) }),
        commands: chainCommands([
          `(umask 077; ${onHost(master, printKubeconfig(nodes, kubeconfig))} >private/kubeconfig)`,
          'kubectl --kubeconfig private/kubeconfig get nodes',
        ]),
        expected: closingTexts.listed,
        ifFails: closingTexts.noConnection,
      },
    ],
    facts: [
      usesKubeadm && nodes.index.workers.length === 0 && message(texts.tainted, { installer }),
      !hasEtcdImage && message(texts.etcd, { installer }),
      closingTexts.snapshot,
      message(texts.dns, { installer }),
    ].filter((each) => each !== false),
  };
}

import { canonicalIp } from '../../design/model/network/ip.ts';
import { hasHolders } from '../../design/model/schema/endpoint-traits.ts';
import { sh } from '../../format/shell.ts';
import { addressedMembers } from '../etcd/etcd.ts';
import { stepCommands, stepText } from '../shell/step.ts';
import { unusedAddressCheck } from './free-address.ts';
import { firewallAndDhcpItems } from './network-items.ts';
import { onHost, runOnHosts } from '../shell/remote.ts';
import { installPackagesItems } from './install-packages-items.ts';
import { destroysCreatedKeys, firstMaster, splitIntoBatches, type MakeStep } from './step.ts';
import { copyImagesItems } from './copy-images-items.ts';
import { fileAt } from '../files.ts';
import { hostChecksPath } from '../checks/host-checks.ts';
import { zoneLabelChecks } from './closing-step.ts';
import { describeLogin } from './on-script.ts';

export const preflightStep: MakeStep = (context) => {
  const { site, index } = context;
  const first = site.hosts[0];
  if (first === undefined) return undefined;
  const vips = index.topology.endpoints.flatMap((endpoint) =>
    hasHolders(endpoint) ? (canonicalIp(endpoint.address) ?? []) : [],
  );
  const holder = site.loadBalancers[0] ?? site.controlPlanes[0] ?? first;
  return {
    title: { en: 'Check the hosts' },
    looks: true,
    run: [
      stepText({
        en: 'Run all the commands in this runbook on your own machine, from the bundle directory. `./on HOST COMMAND` runs a command as root on a host.',
      }),
      { text: describeLogin(site.access) },
      ...copyImagesItems(context),
      ...firewallAndDhcpItems(context),
    ],
    check: [
      ...zoneLabelChecks(context),
      stepText({
        en: 'Every host is reported as “ready”. If one is not, its line shows what is wrong.',
      }),
      stepCommands(`sh ${hostChecksPath}`),
      ...(vips.length === 0
        ? []
        : [
            stepText({ en: 'No device is using the VIP yet.' }),
            {
              ...stepCommands(...vips.map((vip) => onHost(holder, unusedAddressCheck(vip)))),
              only: 'no-vip-yet',
            },
          ]),
    ],
    undo: [stepText({ en: 'Nothing to roll back.' })],
  };
};

/**
 * Installs containerd and the Kubernetes packages. It precedes all other changes on hosts, because
 * a node's install.sh needs them.
 */
export const installPackagesStep: MakeStep = (context, written) => {
  if (firstMaster(context, written) === undefined) return undefined;
  const groups = splitIntoBatches([...context.site.controlPlanes, ...context.site.workers]);
  const versions = 'containerd --version && kubelet --version && kubeadm version -o short';
  return {
    title: { en: 'containerd and Kubernetes packages' },
    role: 'programs',
    run: groups.flatMap((hosts, place) =>
      installPackagesItems(context, hosts).filter((item) => place === 0 || 'commands' in item),
    ),
    check: [stepCommands(...groups.map((hosts) => runOnHosts(hosts, versions)))],
    undo: [
      stepText({
        en: 'Not needed. The installed software does nothing until a host joins the cluster.',
      }),
    ],
  };
};

export const etcdCertificatesStep: MakeStep = ({ site }, written) => {
  if (fileAt('pki/gen-certs.sh', written) === undefined) return undefined;
  const folders = site.externalClusters
    .flatMap((external) => addressedMembers(external))
    .map(({ at }) => `${at.folder}/etc/etcd/pki`);
  return {
    title: { en: 'etcd certificates' },
    role: 'certificates',
    run: [
      stepText({
        en: 'Run this on your own machine. The CA key stays in `pki/out`. Store it offline afterwards.',
      }),
      stepCommands('sh pki/gen-certs.sh'),
    ],
    check: [
      stepCommands(
        ...folders.map((at) => `openssl verify -CAfile ${sh(`${at}/ca.crt`)} ${sh(at)}/*.crt`),
      ),
    ],
    undoDestroys: destroysCreatedKeys,
    undo: [stepCommands('rm -r pki/out hosts/*/etc/etcd/pki hosts/*/etc/kubernetes/pki')],
  };
};

import { stepCommands, stepText, commandsWithOutput } from '../../bundle/shell/step.ts';
import { parseCidr } from '../../design/model/network/ip.ts';
import { flattenKubeadmFields } from '../../design/model/control-plane/kubeadm-fields.ts';
import { message } from '../../design/model/message.ts';
import { onHost } from '../../bundle/shell/remote.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { command } from '../../format/shell.ts';
import type { PlanItem } from '../change-plan.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { livingMaster } from '../cluster-state/living-hosts.ts';
import { workingEtcdMember } from '../cluster-state/etcd-members.ts';
import { apiHostAndPort } from '../steps/endpoint/api-responds.ts';
import { etcdCertificateItems } from '../steps/etcd/certificates.ts';
import { installScriptCall } from '../host-changes/install-items.ts';
import { kubeadmSettings } from '../steps/nodes/kubeadm-upload.ts';

/**
 * Extends the first step with commands that show where the real hosts differ from the design, which
 * can be incomplete if it was imported or drawn by hand.
 * @param draft the finished plan for a running cluster
 * @param start a draft in the state before the first step
 */
export function addDriftChecks(draft: PlanDraft, start: PlanDraft): void {
  const master = livingMaster(start);
  const [prepare, ...more] = draft.steps;
  if (prepare === undefined) return;
  const first = { ...prepare, run: [...prepare.run, ...saveRemarksItems(draft, start)] };
  draft.steps[0] = first;
  const [files] = draft.files;
  if (files === undefined || master === undefined) return;
  const touched = new Set(
    more.flatMap(({ kind, hosts }) =>
      kind === 'install-files' || kind === 'hand-over-vip' ? hosts : [],
    ),
  );
  const site = draft.siteOf(files.topology);
  const folder = `${files.folder}/`;
  // Skips hosts whose address changes, because they cannot be reached at the new one yet.
  const hosts = site.hosts.filter(({ host, address }) => {
    const today = start.siteHostOf(host.id);
    return touched.has(host.id) && today !== undefined && today.address === address;
  });
  if (hosts.length === 0) return;
  const dryRuns = hosts.flatMap((at) => {
    const own = draft.files.find((each) => each.hosts.has(at.host.id));
    // Only the first folder has etcd's certificates by now.
    const needsCertificates = own?.hosts
      .get(at.host.id)
      ?.parts.some(({ part, isWhole }) => isWhole && part.startsWith('etcd'));
    return own === undefined || (own !== files && needsCertificates)
      ? []
      : installScriptCall(at, `${own.folder}/`, '--dry-run');
  });
  const { podSubnets, serviceSubnets, dnsDomain } = first.topology.cluster;
  const { kubeadm, imageRegistry: imageRepository } = files.topology.cluster;
  const ClusterConfiguration = {
    ...(imageRepository === undefined ? {} : { imageRepository }),
    ...kubeadm?.['ClusterConfiguration'],
  };
  const settings = flattenKubeadmFields({ ClusterConfiguration }).map(
    ({ name, value }) => `${name}: ${value}`,
  );
  const stated = [
    ...[...podSubnets, ...serviceSubnets].flatMap((subnet) => parseCidr(subnet)?.text ?? []),
    `dnsDomain: ${dnsName(dnsDomain) ?? 'cluster.local'}`,
  ];
  // If the API endpoint is down at the start, kubectl on the master uses that master's own API
  // server.
  const own = apiHostAndPort({
    host: master.address ?? master.name,
    port: start.now.cluster.apiServerPort,
  });
  const server =
    start.start.api === 'unavailable' ? ` ${command('--server', `https://${own}`)}` : '';
  const readSettings = onHost(master, kubeadmSettings + server);
  draft.steps[0] = {
    ...first,
    check: [
      ...first.check,
      stepText(
        {
          en: 'The cluster has the same settings as the design: pod network {pods}, service network {services}, DNS domain {domain}. If not, correct the design and create the plan again, because new masters use these settings.',
        },
        {
          pods: podSubnets,
          services: serviceSubnets,
          domain: dnsDomain,
        },
      ),
      stepCommands(`settings=$(${readSettings})`, ...stated.map(expectInSettings)),
    ],
    run: [
      ...first.run,
      stepText(
        {
          en: 'This command shows the cluster’s kubeadm settings. Any step that updates the kubeadm configuration replaces them with those in the design. Extra settings in the running design: {settings}. If the output has a setting that the design is missing, import this output and create the plan again.',
        },
        { settings: settings.length === 0 ? message({ en: 'none' }) : settings },
      ),
      commandsWithOutput(readSettings),
      // Creates the external etcd's certificates first, because install.sh needs them even for a
      // dry run.
      ...(workingEtcdMember(start)?.runs === 'service'
        ? etcdCertificateItems(start, site, folder)
        : []),
      ...(dryRuns.length === 0
        ? []
        : [
            stepText({
              en: 'This dry run shows the first change that the plan makes to each host, without applying it. If a file that would be replaced has settings that you still need, first add them to the new file in every `files-…` directory.',
            }),
            commandsWithOutput(...dryRuns),
          ]),
    ],
  };
}

/**
 * Saves what `keepalived -t` says about the configs that the operator may have to edit. Many working
 * configs fail that test, so only a remark that an edit adds may stop a later step.
 */
function saveRemarksItems(draft: PlanDraft, start: PlanDraft): PlanItem[] {
  const commands = start.site.hosts.flatMap((at) => {
    const files = draft.files.find(({ hosts }) =>
      hosts.get(at.host.id)?.parts.some(({ part }) => part === 'keepalived'),
    );
    // A host whose address changes cannot be reached at the new one yet.
    const address = files && draft.siteOf(files.topology).hostById.get(at.host.id)?.address;
    return files === undefined || address !== at.address || start.isDead(at.host.id)
      ? []
      : installScriptCall(at, `${files.folder}/`, '--save-remarks');
  });
  if (commands.length === 0) return [];
  return [
    stepText({
      en: 'Before you edit a keepalived config, save the warnings that its config test prints now. Later steps ignore these warnings, and stop only for new ones.',
    }),
    stepCommands(...commands),
  ];
}

/** Returns a command that fails with “expected …” unless `$settings` contains `text`. */
function expectInSettings(text: string): string {
  return `{ echo "$settings" | ${command('grep', '-F', '-e', text)} || { ${command('echo', `expected ${text}`)}; false; }; }`;
}

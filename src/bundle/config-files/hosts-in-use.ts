/** The section of `OPERATIONS.md` on how a host keeps its own settings when the files are copied. */
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { joinWithAnd, joinWithOr } from '../../design/model/wording/join-list.ts';
import type { Site } from '../../design/site/site.ts';
import { heading, type BlockPart } from '../../report/blocks/block.ts';
import { inlineCode, joinSentences } from '../../report/blocks/inline.ts';
import { rancherFolder } from '../distribution-configs/rancher.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { containerdConfigPath, containerdDropInFolder } from '../kubernetes/containerd.ts';
import { haproxyConfPath, haproxyUserFolder } from '../load-balancer/haproxy.ts';
import { balancerNames, balancerServicesOn } from './balancer-steps.ts';
import { linkToOperations } from './operations-page.ts';
import type { NumberOf } from './placed-steps.ts';

const texts = localizedTexts({
  title: 'Hosts that are already in use',
  intro:
    'Step {copy} overwrites whole files. The script copies nothing if the new files would remove a port, a backend server, a VIP or a route from a host, or change a containerd, k3s or RKE2 config key. First preserve what you need, as described below. If the script then lists only things that you want to remove, such as a VIP that has moved, run the command again with the `--drop` option that it prints.',
  keysTitle: 'Keep your own config keys',
  keys: 'Move your own config keys from `config.yaml` to a file in {folder} on that host. The copy step does not touch that directory, and the values in it take precedence. To append to a list instead of replacing it, end the key with `+`, as in `tls-san+`.',
  sectionsTitle: 'Keep your own load balancer config sections',
  folder:
    'Keep your own HAProxy sections, such as those for an ingress, in {folder}. Quorate checks that directory, but never writes to it. Before you copy the files, follow these steps on one load balancer at a time, starting with a standby:',
  create: 'Create the directory with {command}.',
  move: 'Move your sections from `haproxy.cfg` to {file}. Start that file with a copy of your `defaults` section, plus a `global` section for any global settings that your sections need, such as TLS ciphers. Otherwise, your sections inherit the settings meant for the API.',
  check: 'Validate the main config and the directory with {command}.',
  isLoaded: 'While HAProxy is running, check whether it loads the directory: {command}.',
  turnOn:
    'Only if that prints `0`, run {command}. Append {option} to each line that begins with `Exec` and runs `haproxy`, unless the line already has that option.',
  restart:
    'Restart HAProxy with {command}, because a reload does not pick up a new directory. The restart drops this host’s open connections. Then test your sections.',
  others:
    '**If you have your own {programs} sections, add them to the files in {folders} after each export, before you copy the files.**',
  ownVip:
    'If your own `vrrp_instance` has the same interface and `virtual_router_id` as the API’s VIP, change the router ID in the design.',
  newHost:
    'When you add a load balancer, copy your own `conf.d` file to it before clients can reach it.',
  containerdTitle: 'Customise containerd',
  containerd:
    'The copy step overwrites {file}. Move your own settings from there to {dropIn}, and start that file with `version = 2`. Registry mirrors belong in `/etc/containerd/certs.d`. To apply a change on a running cluster, repeat step {number} on one host at a time.',
});

export const linkToHostsInUse = (): Message => linkToOperations(texts.title);

export function hostsInUseSection(
  { site, index }: ExportContext,
  written: readonly BundleFile[],
  numberOf: NumberOf,
): BlockPart {
  const { installer } = index.topology.cluster;
  const hasBalancers = site.loadBalancers.some((at) => balancerServicesOn(at, written).length > 0);
  const number = numberOf('containerd');
  return [
    heading(2, texts.title),
    message(texts.intro, { copy: numberOf('copy') }),
    hasBalancers && ownSectionsSection(site, written),
    (installer === 'k3s' || installer === 'rke2') && [
      heading(3, texts.keysTitle),
      message(texts.keys, { folder: inlineCode(`${rancherFolder(installer)}/config.yaml.d/`) }),
    ],
    number > 0 && [
      heading(3, texts.containerdTitle),
      message(texts.containerd, {
        file: inlineCode(containerdConfigPath),
        dropIn: inlineCode(`${containerdDropInFolder}/NAME.toml`),
        number,
      }),
    ],
  ];
}

function ownSectionsSection(site: Site, written: readonly BundleFile[]): BlockPart {
  const servicesOn = site.loadBalancers.map((at) => balancerServicesOn(at, written));
  const hasHaproxy = servicesOn.flat().includes('haproxy');
  const others = servicesOn.map((services) => services.filter((name) => name !== 'haproxy'));
  const folders = site.loadBalancers.filter((_, at) => others[at]?.length);
  const run = (text: (typeof texts)['create'], command: string, more = {}) =>
    message(text, { command: inlineCode(command), ...more });
  const steps = [
    run(texts.create, `mkdir -p ${haproxyUserFolder}`),
    message(texts.move, { file: inlineCode(`${haproxyUserFolder}/ingress.cfg`) }),
    run(texts.check, `haproxy -c -f ${haproxyConfPath} -f ${haproxyUserFolder}`),
    // The process knows, whether the option comes from the unit or from an environment file.
    run(
      texts.isLoaded,
      'grep -c conf.d /proc/$(systemctl show -p MainPID --value haproxy)/cmdline',
    ),
    // The edited copy of the unit also hides a later unit of the package that has the option.
    run(texts.turnOn, 'systemctl edit --full haproxy', {
      option: inlineCode(`-f ${haproxyUserFolder}`),
    }),
    run(texts.restart, 'systemctl restart haproxy'),
  ];
  return [
    heading(3, texts.sectionsTitle),
    hasHaproxy && [
      message(texts.folder, { folder: inlineCode(haproxyUserFolder) }),
      { kind: 'list', items: steps, numbered: true },
    ],
    joinSentences(
      folders.length > 0 &&
        message(texts.others, {
          programs: joinWithOr(balancerNames(others.flat())),
          folders: joinWithAnd(folders.map(({ folder }) => inlineCode(folder))),
        }),
      others.flat().includes('keepalived') && texts.ownVip,
      hasHaproxy && texts.newHost,
    ),
  ];
}

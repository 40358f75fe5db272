import { localizedTexts, message } from '../../../design/model/message.ts';
import { withoutKubeadmFlags } from '../../../design/site/kubeadm-flags.ts';
import { toHostReference } from '../text/address-port.ts';
import { commandWords, flagsOf, type CommandWord } from '../text/command-words.ts';
import type { ClusterFact, ConfigReader } from '../facts.ts';
import { hostOfPath } from '../text/host-of-path.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { optionsToKeep, subnetsOf, unlessPlaceholder } from './kubernetes-values.ts';
import { FileNotes } from '../text/notes.ts';
import { podContainers } from './pod-containers.ts';
import { unrenderedTemplateError } from '../text/template.ts';
import { readYamlFile } from '../text/yaml-file.ts';
import type { ExtraVolume } from '../../../design/site/extra-volumes.ts';

const texts = localizedTexts({
  nothing: 'No container in this pod runs kube-controller-manager or kube-scheduler.',
});

const managers = /\bkube-(?:controller-manager|scheduler)\b/;

const unit = /^ExecStart=\S*kube-(?:controller-manager|scheduler)\b/m;

/**
 * The static pods of kube-controller-manager and kube-scheduler, as kubeadm writes them, or their
 * systemd units.
 */
export const kubeManagersReader: ConfigReader = {
  id: 'kube-managers',
  name: 'kube-controller-manager',
  canRead: (text) =>
    !/^[ \t]*```/m.test(text) &&
    /--(?:leader-elect|kubeconfig)\b/.test(text) &&
    (unit.test(text) ||
      (/\bkind["']?\s*:\s*["']?Pod\b/.test(text) &&
        /^[ \t]*(?:-[ \t]+)?["']?kube-(?:controller-manager|scheduler)["']?,?[ \t]*$/m.test(text))),
  read: (text, file) => {
    const notes = new FileNotes(file);
    if (unit.test(text)) {
      return (
        unrenderedTemplateError(text) ?? {
          ok: true,
          facts: managerOrSchedulerFacts(commandWords(text), file),
          notes: [],
        }
      );
    }
    const read = readYamlFile(text, notes);
    if (!read.ok) return read;
    const facts = podContainers(read.documents).flatMap(({ words, extraVolumes }) =>
      managerOrSchedulerFacts(words, file, extraVolumes),
    );
    return facts.length === 0
      ? { ok: false, message: message(texts.nothing) }
      : { ok: true, facts, notes: notes.all };
  },
};

function managerOrSchedulerFacts(
  words: readonly CommandWord[],
  file: string,
  volumes?: readonly ExtraVolume[],
): ClusterFact[] {
  const start = words.findIndex(({ text }) => managers.test(text));
  const [program] = managers.exec(words[start]?.text ?? '') ?? [];
  if (program === undefined) return [];
  const options = flagsOf(words.slice(start));
  const flagValue = (name: string): string | undefined =>
    options.findLast((option) => option.name === name)?.value;
  const kept = optionsToKeep(withoutKubeadmFlags(program, options));
  const isScheduler = program === 'kube-scheduler';
  return [
    {
      kind: 'cluster',
      at: { file, line: words[start]?.line ?? 1 },
      ofHost: hostOfPath(file) ?? toHostReference(''),
      ...(volumes && { volumes: { [isScheduler ? 'scheduler' : 'controllerManager']: volumes } }),
      settings: omitUndefined({
        clusterName: unlessPlaceholder(flagValue('cluster-name')),
        podSubnets: subnetsOf(flagValue('cluster-cidr')),
        serviceSubnets: subnetsOf(flagValue('service-cluster-ip-range')),
        controllerManagerOptions: isScheduler ? undefined : kept,
        schedulerOptions: isScheduler ? kept : undefined,
      }),
    },
  ];
}

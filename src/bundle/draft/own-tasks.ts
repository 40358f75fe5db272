import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { installers } from '../../design/model/control-plane/installer.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { installerGaps, installerGapsOf } from '../../design/site/installer-gaps.ts';
import { heading, listBlock, type BlockPart } from '../../report/blocks/block.ts';
import { joinWithSpaces } from '../../report/blocks/inline.ts';
import type { ReadmeStep } from '../documents/readme-step.ts';

const texts = localizedTexts({
  title: 'What you must set up yourself',
  intro:
    'These files do not set up the following, so the cluster will not match the design until you do. Quorate has not tested these steps.',
  stepTitle: 'Set up what these files do not cover',
  step: '**Do this manually** (no later step checks it):',
});

/** A step by hand for each part of the design that the files for its installer do not build. */
export function ownTasks(index: TopologyIndex): Message[] {
  const id = index.topology.cluster.installer ?? 'kubeadm';
  return installerGapsOf(index).map(({ gap, part: { name } }) =>
    message(installerGaps[gap].byHand, { installer: installers[id].name, name }),
  );
}

/** `ownTasks` as numbered steps, either those before the installer runs or those after it. */
export function ownTaskSteps(index: TopologyIndex, when: 'before' | 'after'): ReadmeStep[] {
  const gaps = installerGapsOf(index).map(({ gap }) => installerGaps[gap]);
  return ownTasks(index)
    .filter((_, at) => (gaps[at]?.isBeforeInstall ? 'before' : 'after') === when)
    .map((task) => ({ title: texts.stepTitle, text: joinWithSpaces(texts.step, task) }));
}

/** The section with `ownTasks` in every README. A waiver does not remove it. */
export function ownTasksSection(index: TopologyIndex): BlockPart {
  const tasks = ownTasks(index);
  return tasks.length > 0 && [heading(2, texts.title), texts.intro, listBlock(tasks)];
}

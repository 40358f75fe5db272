import { howToFollowSteps, stepBlocks } from '../../bundle/shell/step-blocks.ts';
import { isPlainKubeadm } from '../../design/model/control-plane/installer.ts';
import {
  message,
  type Language,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import {
  heading,
  listBlock,
  warningBlock,
  numberedGroup,
  groupBlock,
  untitledGroup,
  type BlockPart,
} from '../../report/blocks/block.ts';
import { joinWithSpaces, withLabel } from '../../report/blocks/inline.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { howFarTested } from '../../design/model/releases/tried.ts';
import { printTerminal } from '../../report/blocks/print-terminal.ts';
import { describeClusterHealth, isWorseDuringStep } from '../cluster-state/describe-health.ts';
import {
  type ChangeStep,
  type CheckedPlan,
  type PlanProblem,
  rollbackFolder,
} from '../change-plan.ts';
import { describeNamedChanges } from './describe-step-changes.ts';

export const planTexts = {
  title: { en: 'From {from} to {to}' },
  none: { en: 'No host needs a change.' },
  noSteps: { en: 'The plan has no steps.' },
  files: {
    en: 'Run the commands from the directory that contains {folders}, where the files for each host are stored.',
  },
  script: {
    en: 'To run these steps, use `sh change.sh`, which is included in the plan’s files. It asks for confirmation before any step that takes the API down, releases a VIP, shuts down a host or cannot be rolled back. With `--to 1`, it only verifies the hosts, saves a snapshot and shows what would change. Do that first even if you run the commands manually, because only the script checks each host’s name and Kubernetes version against the design.',
  },
  leftovers: {
    en: 'On each host, install.sh saves the files that it replaces in `{folder}`. A rollback does not remove these copies, the plan’s journal or the uploaded directories. Installed packages and their system settings also stay, ports opened in firewalld or ufw stay open, and the CoreDNS pods stay spread across nodes.',
  },
  obstacles: { en: 'What stands in the way' },
  problems: { en: 'Errors to correct first' },
  inFiles: { en: '{message} This applies to the files in {folder}.' },
  before: { en: 'Before' },
  during: { en: 'During' },
  after: { en: 'After' },
  step: { en: '{number}. {what}' },
  noReturn: {
    en: 'Point of no return. Going back may require restoring a snapshot and losing writes, so read this step’s rollback first.',
  },
} as const satisfies Record<string, Localized>;

/** The message of a problem, with the folder if only the files there have it. */
export function problemText({ message, folder }: PlanProblem): Message {
  return folder === undefined ? message : { text: planTexts.inFiles, data: { message, folder } };
}

/** Names of the two designs. */
export interface PlanNames {
  readonly from: string;
  readonly to: string;
}

/** The plan as a page of Markdown to work through. */
export function planReport(plan: CheckedPlan, names: PlanNames, language: Language): string {
  return printMarkdown(planBlocks(plan, names), language);
}

export function planBlocks(plan: CheckedPlan, names: PlanNames): BlockPart {
  const { obstacles, problems, notes, steps } = plan;
  const folders = plan.files.map(({ folder }) => folder);
  const listSection = (title: Localized, items: readonly Message[]): BlockPart =>
    items.length > 0 && [heading(2, title), listBlock(items)];
  return [
    heading(1, message(planTexts.title, { ...names })),
    listSection(
      planTexts.obstacles,
      obstacles.map((each) => each.message),
    ),
    listSection(planTexts.problems, problems.map(problemText)),
    notes,
    steps.length > 0 && [
      isPlainKubeadm(plan.goal.cluster) && planTexts.script,
      howFarTested,
      howToFollowSteps,
      folders.length > 0 &&
        isPlainKubeadm(plan.goal.cluster) && [
          message(planTexts.files, { folders }),
          message(planTexts.leftovers, { folder: rollbackFolder }),
        ],
    ],
    describeInitialHealth(plan),
    steps.map((step, at) => [
      heading(2, message(planTexts.step, { number: at + 1, what: step.title })),
      describeStepImpact(step),
      stepBlocks(step, (name, content) => [heading(3, name), content]),
    ]),
  ];
}

/** The plan for the terminal. */
export function planText(plan: CheckedPlan, language: Language): string {
  const head = [
    plan.obstacles.map((each) => warningBlock(each.message)),
    plan.problems.map((problem) =>
      warningBlock(joinWithSpaces(problemText(problem), `(${problem.rule})`)),
    ),
    plan.notes,
    describeInitialHealth(plan),
  ];
  const steps = plan.steps.map((step, at) =>
    numberedGroup(at + 1, step.title, describeStepImpact(step), stepBlocks(step, groupBlock)),
  );
  return printTerminal([untitledGroup(head), steps], language);
}

function describeInitialHealth({ steps, obstacles, notes, start }: CheckedPlan): BlockPart {
  if (steps.length > 0) return withLabel(planTexts.before, describeClusterHealth(start));
  return obstacles.length === 0 && (notes.length === 0 ? planTexts.none : planTexts.noSteps);
}

function describeStepImpact(step: ChangeStep): BlockPart {
  const { during, after, warnings, noReturn } = step;
  return [
    [...warnings, ...(noReturn ? [planTexts.noReturn] : [])].map(warningBlock),
    listBlock([
      ...(isWorseDuringStep(step)
        ? [withLabel(planTexts.during, describeClusterHealth(during))]
        : []),
      withLabel(planTexts.after, describeClusterHealth(after)),
      ...describeNamedChanges(step),
    ]),
  ];
}

import { isCloud } from '../../design/model/network/environment.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import {
  lacksZoneLabels,
  locationLabels,
  type LocationLabel,
} from '../../design/site/location-labels.ts';
import { closingExporter } from '../closing/closing-files.ts';
import { postInstallSteps, kubeadmAccess } from '../closing/closing-steps.ts';
import { missingLabelNotes } from '../closing/missing-labels.ts';
import type { ExportContext } from '../exporter.ts';
import { failureHint, stepCommands, stepReminder, stepText, type StepItem } from '../shell/step.ts';
import { firstMaster, type MakeStep } from './step.ts';

const texts = localizedTexts({
  example: 'Node labels: {names}',
  undo: 'The node labels are not removed, because volumes and workloads may depend on them. The rules that spread out CoreDNS also stay in place.',
});

const nodeCount = ({ site }: ExportContext): number =>
  site.controlPlanes.length + site.workers.length;

const labelsOfNodes = ({ site, index }: ExportContext): LocationLabel[] => [
  ...new Set(
    [...site.controlPlanes, ...site.workers].flatMap(({ host }) => locationLabels(index, host)),
  ),
];

/**
 * Returns a message that lists the zone and region labels that look like examples. A running cluster
 * gets them only with `--examples-are-right`.
 */
export function exampleLabelMessages(context: ExportContext): Message[] {
  const names = labelsOfNodes(context).flatMap((each) => (each.needsConsent ? each.value : []));
  if (names.length === 0 || isCloud(context.index.topology.cluster.environment)) return [];
  return [message(texts.example, { names })];
}

/** Stops `setup.sh` at step 0 if it would later fail to label the nodes of a new cluster. */
export function zoneLabelChecks({ index, isForScript }: ExportContext): StepItem[] {
  if (!lacksZoneLabels(index)) return [];
  const hints = missingLabelNotes(index).map(({ text, data }) => failureHint(text, data));
  return isForScript ? [...hints, { ...stepCommands('false'), only: 'no-cluster-yet' }] : hints;
}

const labelAndSpreadDnsStep: MakeStep = (context, written) => {
  const through = firstMaster(context, written);
  if (through === undefined) return undefined;
  // Whether the script may set example labels too. It does so if `$confirmed` is set, which
  // `--examples-are-right` does.
  const canConfirm = context.isForScript === true && exampleLabelMessages(context).length > 0;
  const { run, check } = postInstallSteps(kubeadmAccess(through), {
    // Waits only for the masters. The previous step has waited for the workers, and `--all` would
    // include nodes outside the design, which may be down.
    awaited: context.site.controlPlanes,
    labelOptions: canConfirm ? ['${confirmed:+--all}'] : [],
  });
  return {
    title: closingExporter.title,
    run: [
      ...run,
      ...missingLabelNotes(context.index).map(({ text, data }) => stepReminder(text, data)),
    ],
    check,
    undo: [stepText(texts.undo)],
  };
};

export const multiNodeLabelStep: MakeStep = (context, written) =>
  nodeCount(context) > 1 ? labelAndSpreadDnsStep(context, written) : undefined;

/**
 * The step that labels the node of a single-node cluster. It comes last in `setup.sh`, so that it
 * does not shift the step numbers that `--undo` takes.
 */
export const singleNodeLabelStep: MakeStep = (context, written) =>
  nodeCount(context) === 1 && labelsOfNodes(context).length > 0
    ? labelAndSpreadDnsStep(context, written)
    : undefined;

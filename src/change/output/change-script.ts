import { completeDesign } from '../../bundle/draft/complete-design.ts';
import type { BundleFile } from '../../bundle/exporter.ts';
import { markerMasterAddresses, markerClusterName } from '../../bundle/install-script/host-mark.ts';
import { splitIntoBatches } from '../../bundle/runbook/step.ts';
import { settingsChecksumFile } from '../../bundle/runner/settings-checksum-file.ts';
import { stepScriptFiles } from '../../bundle/runner/step-script.ts';
import { waitForNodesReady } from '../../bundle/shell/nodes.ts';
import { failureHint, stepCommands, type StepCommands } from '../../bundle/shell/step.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Language, Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { shortTopologyHash } from '../../design/persistence/topology-hash.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { buildSite, type SiteHost } from '../../design/site/site.ts';
import { joinWithSpaces } from '../../report/blocks/inline.ts';
import type { CheckedPlan, ChangeStep } from '../change-plan.ts';
import { withAddressLogins } from '../designs/address-logins.ts';
import { describeNamedChanges } from './describe-step-changes.ts';
import { loginsOf, newHostDeclarations, versionsByStep } from './expected-hosts.ts';
import { problemText, planTexts } from './plan-report.ts';

const commaList = (logins: readonly string[]): string => [...new Set(logins)].join(',');
const loginOf = ({ name, login = name }: SiteHost): string => login;

/** `change.sh` with its runner, and the record of the target design that it leaves on the masters. */
export function changeScriptFiles(
  header: string,
  plan: CheckedPlan,
  language: Language,
): BundleFile[] {
  const { steps, goal } = plan;
  const site = buildSite(indexTopology(goal));
  const [master] = site.controlPlanes;
  const running = buildSite(indexTopology(plan.running)).hosts;
  const finalHosts = site.hosts.filter(
    (at) => at.controlPlane ?? at.worker ?? at.etcd ?? at.loadBalancer,
  );
  const mastersOf = (design: Topology) =>
    withAddressLogins(buildSite(indexTopology(design)), site.hosts).controlPlanes;
  const lost = new Set(
    steps.flatMap(({ kind, hosts }) => (kind === 'remove-dead-host' ? hosts : [])),
  );
  const lastLoss = steps.findLastIndex(({ kind }) => kind === 'remove-dead-host');
  // For each step, the masters that store the plan's progress. Only those that exist before the
  // step count, because a host that has not joined could belong to another cluster.
  const keepers = steps.map((step, at) =>
    mastersOf((steps[at - 1] ?? step).topology)
      .filter(({ host }) => at > lastLoss || !lost.has(host.id))
      .map(loginOf),
  );
  const versions = versionsByStep(plan);
  const groups = splitIntoBatches([...site.controlPlanes, ...site.workers]);
  const allReady = master && [
    failureHint({
      en: 'At the end, every node in the target design must be Ready. If one is missing, repeat its step with `--from`.',
    }),
    stepCommands(...groups.map((nodes) => waitForNodesReady(master, nodes))),
  ];
  return [
    ...stepScriptFiles({
      kind: 'change',
      header,
      language,
      errors: plan.problems.map(problemText),
      variables: {
        cluster: markerClusterName(goal.cluster),
        masters: markerMasterAddresses(site),
        all_masters: commaList([...keepers.flat(), ...site.controlPlanes.map(loginOf)]),
        // By address, because a lost host's name can belong to its replacement.
        lost_hosts: commaList(
          running.flatMap(({ host, name, address = name }) =>
            plan.dead?.includes(host.id) ? address : [],
          ),
        ),
        final_masters: commaList(site.controlPlanes.map(loginOf)),
        final_hosts: commaList(finalHosts.map(loginOf)),
        // Makes the script's checksum depend on the target design. The progress journal identifies
        // a plan by that checksum, and two plans can differ only in their files.
        target: shortTopologyHash(goal),
      },
      declarations: newHostDeclarations(plan, finalHosts),
      steps: steps.map((step, at) => ({
        number: at + 1,
        step,
        changes: [...(confirmationText(step) ? [] : step.warnings), ...describeNamedChanges(step)],
        confirm: confirmationText(step),
        parts: { way_back: snapshotLookups(steps, at) },
        settings: {
          keepers: commaList(keepers[at] ?? []),
          logins: commaList([...(keepers[at] ?? []), ...loginsOf([...step.run, ...step.check])]),
          undo_logins: commaList(loginsOf(step.undo)),
          versions: versions[at]?.join(' ') ?? '',
          ...(step.noReturn && { no_return: 'yes' }),
        },
      })),
      procedures: { check: allReady ?? [] },
    }),
    settingsChecksumFile(completeDesign(plan.running).index, header, 'running-settings.txt'),
    settingsChecksumFile(completeDesign(goal).index, header, 'target/settings.txt'),
    {
      path: 'target/topology.json',
      content: writeDocument(goal),
      mode: 0o644,
      syntax: 'json',
    },
  ];
}

/**
 * The commands that list the snapshots from before the last point of no return, up to `steps[at]`.
 * Step 1 asks for the first such point, which an earlier plan may have begun. They only read, so the
 * script runs them although it leaves out the rest of a typed rollback.
 */
function snapshotLookups(steps: readonly ChangeStep[], at: number): StepCommands[] {
  const points = steps.filter(({ noReturn }, place) => noReturn && (at === 0 || place <= at));
  const { undo = [] } = points.at(at === 0 ? 0 : -1) ?? {};
  return undo.flatMap((item) =>
    'commands' in item && item.isTyped && item.terminal === 'shows'
      ? { commands: item.commands }
      : [],
  );
}

function confirmationText({
  kind,
  losesApi,
  noReturn,
  asksFirst,
  warnings,
}: ChangeStep): Message | undefined {
  if (!losesApi && !noReturn && !asksFirst && kind !== 'carry-host') return undefined;
  // The text is never empty, because a step that takes the API down or turns a host off always has
  // a warning.
  return joinWithSpaces(...warnings, ...(noReturn ? [planTexts.noReturn] : []));
}

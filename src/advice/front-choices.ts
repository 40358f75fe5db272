import { hasTerraform } from '../design/model/network/providers.ts';
import type { LabelledEdit } from '../design/commands/command.ts';
import { DesignDraft } from '../design/commands/draft.ts';
import { balancingKindOf } from '../design/commands/layers/front-names.ts';
import {
  endpointKindOfFront,
  frontKinds,
  type FrontKind,
} from '../design/commands/layers/front.ts';
import { apiEndpointOf } from '../design/graph/endpoint-target.ts';
import { hasLoadBalancing } from '../design/graph/load-balancing.ts';
import { isUnfinished, lacksLoadBalancing } from '../design/graph/sketch.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { vipObstacleOf, type VipObstacle } from '../design/graph/vip-obstacle.ts';
import { virtualIps } from '../design/graph/virtual-ips.ts';
import { lacksCloudProvider } from '../design/model/network/environment.ts';
import { installerOf } from '../design/model/control-plane/installer.ts';
import { localizedTexts, message, type Localized, type Message } from '../design/model/message.ts';
import { rateLoadBalancing, type FrontMark } from '../verdict/statement/rate-load-balancing.ts';
import type { SaidVerdict } from '../verdict/statement/statement.ts';
import { applyLoadBalancingChoice, needsLoadBalancingChoice } from './choose-front.ts';
import { describeAddressCost } from './cost.ts';
import { recommendedLoadBalancing } from './recommended-load-balancing.ts';
import {
  hostEffectsOf,
  isLoss,
  wordEffects,
  type SwitchEffect,
} from './switches/describe-switch.ts';
import { describeObstacle, unbuildableOf, judge } from '../verdict/judge/judge.ts';

const mastersSubnet = { en: 'Needs a free address in the masters’ subnet' };
const needs: Readonly<Record<FrontKind, Localized>> = {
  pair: { en: 'Needs a free address in the load balancers’ subnet' },
  onMasters: mastersSubnet,
  kubeVip: mastersSubnet,
  dns: {
    en: 'Needs a DNS record for each load balancer. Clients wait for a failed one to time out before trying the next',
  },
  dnsChecked: { en: 'Needs a DNS service that withdraws failed addresses' },
  dnsMasters: {
    en: 'Needs a DNS record for each master. Clients wait for a failed one to time out before trying the next',
  },
  nodeProxy: { en: 'Does not need a shared address' },
  cloud: { en: 'You create the load balancer with your cloud provider' },
  external: {
    en: 'Needs an F5 or similar. With BGP, the devices represent your routers, and Quorate does not generate BGP config',
  },
  direct: { en: 'Does not need a shared address' },
};

const obstacles: Readonly<Record<VipObstacle, Localized>> = localizedTexts({
  cloud: 'Ruled out: in a public cloud, a VIP cannot move between hosts',
  subnets: 'Ruled out: the hosts that would hold the VIP are not on the same subnet',
});

const texts = localizedTexts({
  sameHosts: 'No hosts are added or removed',
  terraform: 'Terraform files are included in the bundle',
  whichCloud: 'Choose a cloud provider to get Terraform files',
});

/**
 * One option for “How do clients reach the API?”, with its edit, verdict and side effects. The
 * texts have no final full stop. `commands` is empty if the design already uses this option.
 */
export interface FrontChoice extends LabelledEdit {
  readonly front: FrontKind;
  readonly verdict: SaidVerdict;
  readonly mark: FrontMark;
  /** The note that some requests fail, if the verdict's sentence names an open question instead. */
  readonly caveats: readonly Message[];
  readonly needs: Message;
  /** Texts about added and removed hosts, and changed addresses. */
  readonly effects: readonly Message[];
  /** Whether something that the user drew is removed. */
  readonly removes: boolean;
  readonly isCurrent: boolean;
  readonly isRecommended: boolean;
  readonly ruledOut: { readonly by: VipObstacle; readonly text: Message } | undefined;
}

/**
 * Returns the command line's options for load balancing in front of the masters.
 *
 * “Front” means the API endpoint and the load balancers. The recommended front is the one that the
 * best repair would use. A rule sets `asksFront` to send the user to this question.
 *
 * @param kinds the options that the caller needs, because each costs a verdict
 */
export function loadBalancingChoices(
  index: TopologyIndex,
  kinds: readonly FrontKind[] = frontKinds,
): readonly FrontChoice[] {
  const endpoint = apiEndpointOf(index);
  const current =
    endpoint === undefined || lacksLoadBalancing(index)
      ? undefined
      : balancingKindOf(index, endpoint);
  const usual = recommendedLoadBalancing(index);
  const fitsMasters = !hasLoadBalancing(index) && !installerOf(index.topology.cluster).isSealed;
  const choices = kinds.flatMap((front): FrontChoice[] => {
    if (front === 'onMasters' && !fitsMasters) return [];
    const draft = new DesignDraft(index);
    const label = applyLoadBalancingChoice(draft, front);
    if (draft.refused) return [];
    const choice = loadBalancingChoiceFrom(index, draft, front, label);
    const isRecommended = front === usual && choice.commands.length > 0;
    return [{ ...choice, isCurrent: front === current, isRecommended }];
  });
  return sortByRecommendation(choices);
}

/** Puts the recommended choice first, and the ruled-out ones last. */
export function sortByRecommendation<Choice extends FrontChoice>(choices: Choice[]): Choice[] {
  const rank = ({ isRecommended, ruledOut }: FrontChoice): number =>
    isRecommended ? 0 : ruledOut === undefined ? 1 : 2;
  return choices.toSorted((a, b) => rank(a) - rank(b));
}

/**
 * Builds a `FrontChoice` from the edits in `draft`. The caller sets `isCurrent` and
 * `isRecommended`.
 * @param effects all that the choice changes, if the caller says more than which hosts
 */
export function loadBalancingChoiceFrom(
  before: TopologyIndex,
  draft: DesignDraft,
  front: FrontKind,
  label: Message,
  effects?: readonly SwitchEffect[],
): FrontChoice {
  const { index: after, commands = [] } = draft;
  const verdict = judge(after);
  const [by] = virtualIps(after)
    .filter(({ kind }) => kind === endpointKindOfFront[front])
    .flatMap((vip) => vipObstacleOf(after, vip) ?? []);
  const mark = rateLoadBalancing(after, verdict);
  const gap = unbuildableOf(after).find(
    (each) => after.endpoints.has(each.targets[0].id) || needsLoadBalancingChoice(each),
  );
  return {
    front,
    label,
    commands,
    verdict,
    mark:
      gap && mark.colour !== 'red'
        ? { colour: 'amber', sentence: describeObstacle(after, gap) }
        : mark,
    caveats: verdict.losesRequests && verdict.state === 'depends' ? verdict.notes.slice(0, 1) : [],
    needs: message(front === 'cloud' ? cloudRequirementText(after) : needs[front]),
    ...describeHostChanges(before, after, effects),
    isCurrent: false,
    isRecommended: false,
    ruledOut: by && { by, text: message(obstacles[by]) },
  };
}

function cloudRequirementText({ topology }: TopologyIndex): Localized {
  if (lacksCloudProvider(topology)) return texts.whichCloud;
  const hasFiles = topology.endpoints.some(
    (each) => each.kind === 'cloud-lb' && hasTerraform(each.provider),
  );
  return hasFiles ? texts.terraform : needs.cloud;
}

function describeHostChanges(
  before: TopologyIndex,
  after: TopologyIndex,
  all: readonly SwitchEffect[] | undefined,
): Pick<FrontChoice, 'effects' | 'removes'> {
  const ofHosts = hostEffectsOf(before, after);
  const effects = all ?? ofHosts;
  const last = effects.filter(([text]) => text === 'canReturn');
  return {
    effects: [
      ...wordEffects(
        effects.filter((each) => !last.includes(each)),
        'coming',
      ),
      ...(ofHosts.length > 0 ? [] : [message(texts.sameHosts)]),
      // An unfinished design has no clients yet, so a change of address costs nothing.
      ...(isUnfinished(before) ? [] : describeAddressCost(before, after)),
      ...wordEffects(last, 'coming'),
    ],
    removes: ofHosts.some(isLoss),
  };
}

import type { Cloud } from '../design/model/network/providers.ts';
import {
  areBalancersOnMasters,
  balancingKindOf,
  loadBalancingTitle,
  shownFrontOf,
} from '../design/commands/layers/front-names.ts';
import { frontKinds, type FrontKind } from '../design/commands/layers/front.ts';
import { frontEditLabels } from '../design/commands/offers/families/front.ts';
import { apiEndpointOf } from '../design/graph/endpoint-target.ts';
import { hasLoadBalancing } from '../design/graph/load-balancing.ts';
import { lacksLoadBalancing } from '../design/graph/sketch.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { installerOf } from '../design/model/control-plane/installer.ts';
import { message, type Message } from '../design/model/message.ts';
import { isCloud, lacksCloudProvider } from '../design/model/network/environment.ts';
import { cloudProviders, type Topology } from '../design/model/topology.ts';
import { asSentences } from '../verdict/statement/statement.ts';
import { worseVerdictAfter } from './consequences.ts';
import { isDnsRecordClause } from './cost.ts';
import {
  loadBalancingChoiceFrom,
  sortByRecommendation,
  type FrontChoice,
} from './front-choices.ts';
import { recommendedLoadBalancing } from './recommended-load-balancing.ts';
import { effectsOfSwitch, wordEffects } from './switches/describe-switch.ts';
import { planSwitch } from './switches/plan-switch.ts';
import { switchFront, type FrontVariant } from './switches/switch-front.ts';

/** An option of the page's chooser. Its `mark` is the whole verdict if that gets worse. */
export interface MenuChoice extends FrontChoice {
  readonly title: Message;
  /** What the option has changed, to say afterwards. */
  readonly notice: Message | undefined;
}

/** The two on/off options of a DNS endpoint. */
export interface DnsSwitches {
  readonly hasBalancers: boolean;
  readonly hasHealthChecks: boolean;
}

/**
 * The options that the page offers for “How do clients reach the API?”, with the variants of DNS
 * and of the cloud load balancer.
 */
export interface FrontMenu {
  readonly fronts: readonly MenuChoice[];
  readonly dnsNames: readonly (MenuChoice & DnsSwitches)[];
  readonly clouds: readonly (MenuChoice & { readonly cloud: Cloud })[];
  /** The cloud that the user has named. */
  readonly namedCloud: Cloud | undefined;
}

/**
 * Builds the options for “How do clients reach the API?”.
 * @param only ID of the endpoint to replace, if the others must stay
 * @param past the designs of the undo history, from which an option returns as it was left
 */
export function loadBalancingMenu(
  index: TopologyIndex,
  only?: string,
  past: readonly Topology[] = [],
): FrontMenu {
  const namedCloud = namedCloudOf(index, only);
  const endpoint = only === undefined ? apiEndpointOf(index) : index.endpoints.get(only);
  // The load balancers of several endpoints stay where they are.
  const canMove = only === undefined || !hasLoadBalancing(index);
  const kindOf = canMove ? shownFrontOf : balancingKindOf;
  const current = endpoint && !lacksLoadBalancing(index) && kindOf(index, endpoint);
  const advised = recommendedLoadBalancing(index);
  // A repair's `pair` leaves the load balancers where they are.
  const usual =
    advised === 'pair' && canMove && areBalancersOnMasters(index) ? 'onMasters' : advised;
  const choicesOf = (front: FrontKind, variant: FrontVariant = {}): MenuChoice[] =>
    planMenuChoice(index, past, front, variant, only).map((choice) => {
      const { via, cloud = namedCloud } = variant;
      const fits = via === undefined && cloud === (namedCloud ?? cloud);
      return {
        ...choice,
        isCurrent: fits && front === current && cloud === namedCloud,
        isRecommended: fits && front === usual && choice.commands.length > 0,
      };
    });
  const { isSealed } = installerOf(index.topology.cluster);
  const kinds = frontKinds.filter((front) => front !== 'onMasters' || (canMove && !isSealed));
  const fronts = sortByRecommendation(kinds.flatMap((front) => choicesOf(front)));
  const dnsNames = fronts.flatMap((choice) => {
    const { front } = choice;
    if (front !== 'dns' && front !== 'dnsMasters' && front !== 'dnsChecked') return [];
    const hasHealthChecks = front === 'dnsChecked';
    const hasBalancers = hasHealthChecks ? index.loadBalancers.length > 0 : front === 'dns';
    const others = hasHealthChecks
      ? choicesOf(front, { via: hasBalancers ? 'dnsMasters' : 'dns' })
      : [];
    return [
      { ...choice, hasBalancers, hasHealthChecks },
      ...others.map((each) => ({ ...each, hasBalancers: !hasBalancers, hasHealthChecks })),
    ];
  });
  const clouds = cloudProviders.flatMap((cloud) =>
    choicesOf('cloud', { cloud }).map((choice) => ({ ...choice, cloud })),
  );
  return { fronts, dnsNames, clouds, namedCloud };
}

/** One option of the menu, or none if the switch is not possible. */
function planMenuChoice(
  index: TopologyIndex,
  past: readonly Topology[],
  front: FrontKind,
  variant: FrontVariant,
  only: string | undefined,
): MenuChoice[] {
  const planned = planSwitch(index, only === undefined ? past : [], 'front', (each) =>
    switchFront(each, front, variant, only),
  );
  const { draft } = planned;
  if (draft.refused) return [];
  const effects = effectsOfSwitch(index, planned, 'front');
  const label = message(frontEditLabels[front]);
  const choice = loadBalancingChoiceFrom(index, draft, front, label, effects);
  const worse = worseVerdictAfter(index, draft.index);
  const [was, is] = [index, draft.index].map((each) => apiEndpointOf(each)?.['address']);
  const keepsDnsRecord = Boolean(was) && was === is;
  const isRated = worse === undefined || [worse.colour, 'red'].includes(choice.mark.colour);
  return [
    {
      ...choice,
      effects: choice.effects.filter((each) => !(keepsDnsRecord && isDnsRecordClause(each))),
      mark: isRated ? choice.mark : worse,
      title: loadBalancingTitle(draft.index, front),
      notice: effects.length === 0 ? undefined : asSentences(wordEffects(effects, 'done')),
    },
  ];
}

/**
 * Returns the design's cloud provider. The `provider` of a cloud load balancer wins over
 * `cluster.environment`, because the bundle is generated for it.
 */
function namedCloudOf(index: TopologyIndex, only: string | undefined): Cloud | undefined {
  const endpoint = only === undefined ? apiEndpointOf(index) : index.endpoints.get(only);
  if (endpoint?.kind === 'cloud-lb' && !lacksCloudProvider(index.topology))
    return endpoint.provider;
  const { environment } = index.topology.cluster;
  return isCloud(environment) ? environment : undefined;
}

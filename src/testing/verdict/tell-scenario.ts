import { explainScenario } from '../../verdict/analysis/scenario/explain-scenario.ts';
import type { Scenario } from '../../verdict/analysis/verdict.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage, type Message } from '../../design/model/message.ts';
import { topology, type TopologyBuilder } from '../topology-builder.ts';

/** Three zones: zone-a with m1, lb1, w1; zone-b with m2, lb2, w2; zone-c with m3, w3. */
export const stackedInThreeZones = (): TopologyBuilder =>
  topology().zones(3).stacked(3).loadBalancers(2).workers(3).vip('10.0.0.100');

export const inEnglish = (message: Message): string => renderMessage(message, 'en');

export interface ToldSide {
  readonly sentence: string;
  readonly place: string | null;
  /** For example `vip: lb1 > lb2, 2.6–3.6 s`. */
  readonly moves: readonly string[];
  readonly why: readonly string[];
  readonly stays: readonly string[];
  readonly interrupted: readonly string[];
  readonly follows: string;
}

export function scenarioTexts(
  builder: TopologyBuilder,
  scenario: Partial<Scenario>,
  before?: Scenario,
): ToldSide[] {
  const index = indexTopology(builder.build());
  const report = explainScenario(index, { failed: [], ...scenario }, before);
  const formatRange = ({ min, max }: { min: number; max: number }): string =>
    `${Math.round(min * 10) / 10}–${Math.round(max * 10) / 10} s`;
  return report.sides.map((side) => ({
    sentence: inEnglish(side.sentence),
    place: side.place && inEnglish(side.place),
    moves: side.moves.map(
      ({ endpoint, from, to, takes }) =>
        `${endpoint}: ${from} > ${to}, ${takes === null ? 'for good' : formatRange(takes)}`,
    ),
    why: side.moves.map(({ why }) => inEnglish(why)),
    stays: side.unmoved.map(({ endpoint, holder }) => `${endpoint}: ${holder}`),
    interrupted: side.interruptions.map(
      ({ what, takes }) => `${takes === null ? '?' : formatRange(takes)}: ${inEnglish(what)}`,
    ),
    follows: side.consequences.map(inEnglish).join(' '),
  }));
}

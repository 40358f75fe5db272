import { renderMessage, type Language, type Localized } from '../../../design/model/message.ts';
import type { ApiState, ClusterState, UnavailabilityCause } from '../verdict.ts';

/** Short labels of the API states, for table cells. */

const api: Readonly<Record<ApiState, Localized>> = {
  available: { en: 'available' },
  degraded: { en: 'no redundancy' },
  partial: { en: '{percent}% fail' },
  unavailable: { en: 'unavailable' },
};

const reads: Readonly<Record<ClusterState['reads'], Localized>> = {
  current: { en: 'current' },
  stale: { en: 'stale' },
  none: { en: 'none' },
};

const causes: Readonly<Record<UnavailabilityCause, Localized>> = {
  'no-endpoint': { en: 'no endpoint' },
  'no-quorum': { en: 'no quorum' },
  'no-control-plane': { en: 'no usable master' },
  'no-space': { en: 'etcd out of space' },
};

export const outcomeTexts = {
  api: (state: Pick<ClusterState, 'api' | 'failingShare'>, language: Language): string =>
    renderMessage(
      { text: api[state.api], data: { percent: failingPercent(state.failingShare) } },
      language,
    ),
  reads,
  causes,
} as const;

/** Formats a count and its total as `2/3`. */
export function fractionText(part: number, whole: number): string {
  return `${part}/${whole}`;
}

/** Rounds the failing share of a partial outage to a whole percentage from 1 to 99. */
export function failingPercent(share: number): number {
  return Math.min(99, Math.max(1, Math.round(share * 100)));
}

import type { ApiState } from '../../../verdict/analysis/verdict.ts';

/** Severity of each API state. */
export const severityOfState = {
  available: 'ok',
  degraded: 'warning',
  partial: 'error',
  unavailable: 'error',
} as const satisfies Record<ApiState, string>;

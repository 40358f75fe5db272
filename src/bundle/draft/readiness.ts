import type { DesignBundle } from '../design-bundle.ts';

/**
 * Whether a bundle can be installed. All but `ready` are drafts.
 * - `unfinished`: the design lacks masters or etcd.
 * - `errors`: the design has errors.
 * - `errorsOnceInstalled`: only the cluster that the files would install has errors.
 * - `unbuildable`: the files do not build a part of the design, and the user has not taken it on.
 * - `incomplete`: files that the installer needs could not be written.
 * - `placeholders`: Quorate chose values that the user left open.
 */
export type Readiness =
  | 'unfinished'
  | 'errors'
  | 'errorsOnceInstalled'
  | 'unbuildable'
  | 'incomplete'
  | 'placeholders'
  | 'ready';

/** A bundle without the contents of its files. */
export interface BundleOutline extends Omit<DesignBundle, 'files'> {
  readonly files: readonly { readonly path: string }[];
}

export function readinessOf(bundle: BundleOutline): Readiness {
  if (bundle.isSketch) return 'unfinished';
  if (bundle.errors.length > 0) return 'errors';
  if (bundle.errorsOnceInstalled.length > 0) return 'errorsOnceInstalled';
  if (bundle.obstacles.length > 0) return 'unbuildable';
  if (bundle.absent.length > 0) return 'incomplete';
  return bundle.chosen.length > 0 ? 'placeholders' : 'ready';
}

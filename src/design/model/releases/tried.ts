/** The releases that the lab has run with the files of generated bundles, on 2026-12-24. */
export const triedReleases = {
  etcd: ['3.4.23', '3.5.24', '3.6.8'],
  kubernetes: ['1.37.3'],
} as const;

/** Smallest number of voters that can decide: floor(n/2)+1 (etcd FAQ). With 0 voters, none can. */
export function quorumSize(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** Number of voters that may fail: n minus the quorum, and 0 for no voters. */
export function failureTolerance(voters: number): number {
  return voters === 0 ? 0 : voters - quorumSize(voters);
}

import type { Cluster } from '../model/topology.ts';

/** How to log in to the hosts of a design. */
export interface Access {
  readonly user: string;
  readonly port: number;
  readonly jumpHost: string | undefined;
}

export const usualAccess = { sshUser: 'root', sshPort: 22 } as const;

export function sshAccessOf({ sshUser, sshPort, sshJumpHost }: Cluster): Access {
  return {
    user: sshUser ?? usualAccess.sshUser,
    port: sshPort ?? usualAccess.sshPort,
    jumpHost: sshJumpHost,
  };
}

export function isRoot({ user }: Access): boolean {
  return user === usualAccess.sshUser;
}

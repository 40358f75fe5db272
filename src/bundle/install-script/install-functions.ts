import { toolVersion } from '../../design/model/version.ts';
import { shellComments } from '../../format/shell.ts';
import { markHostFunction } from './host-mark.ts';
import { keepChainFunction } from '../kubernetes/company-ca.ts';
import { containerdFunctions } from './containerd.ts';
import { interfaceFunction } from './find-interface.ts';
import { hostScript } from './host-script.ts';
import { nameFunctions } from './names.ts';
import { packageFunctions } from './packages.ts';
import { commonFunctions } from './parts.ts';
import { programFunctions } from './program-parts.ts';
import { selinuxFunctions } from './selinux.ts';
import { systemFirewallFunctions } from './system-firewall.ts';
import { passwordFunctions } from './vrrp-password.ts';

export const installFunctionsName = 'install-functions.sh';

/**
 * The shell functions that every install.sh calls. The file is the same in all bundles, so it
 * needs only one review.
 */
export const installFunctions = hostScript(
  [
    `Made by Quorate ${toolVersion}.`,
    'The functions that install.sh calls. This file is the same on every host and in every design, so a ' +
      'host uses only some of them.',
  ],
  [
    ...shellComments('install.sh sets those of these variables that its host needs.'),
    "host='' address='' interface='' mark='' password_file='' pause='' has_mirrors=''",
    ...[
      commonFunctions,
      markHostFunction,
      packageFunctions,
      selinuxFunctions,
      systemFirewallFunctions,
      interfaceFunction,
      passwordFunctions,
      programFunctions,
      nameFunctions,
      keepChainFunction,
      containerdFunctions,
    ].flatMap((lines) => ['', ...lines]),
  ],
);

import type { Localized } from '../../../design/model/message.ts';
import type { ConfigNote, FileLine } from '../facts.ts';
import { message } from '../../../design/model/message.ts';

const said: Localized = {
  en: '{tool} installed this cluster. Quorate checks it, but exports files for kubeadm. Do not install them on these hosts.',
};

/** Says before all other notes that Quorate does not change such a cluster. */
export function otherInstaller(tool: string, at: FileLine): ConfigNote {
  return { at, message: message(said, { tool }), isFirst: true };
}

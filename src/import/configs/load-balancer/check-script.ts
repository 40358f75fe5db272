import type { ConfigReader } from '../facts.ts';
import { hasHeredoc } from '../text/shell-text.ts';

const shellNames = /\.(?:ba|da|k)?sh$/i;
const shellLine = /^#!.*\b(?:ba|da|k|a)?sh\b/;
const names = /check|chk|health|alive|notify/i;
/** Words of a script that checks or stops a load balancer. */
const words =
  /\b(?:haproxy|nginx|keepalived|kube-?apiserver|healthz|readyz|livez|pidof|pgrep|killall)\b|\/dev\/tcp\//;
/**
 * The maximum length of a script that counts as a health check by its content. A longer one
 * probably installs something or outlasts keepalived's timeout, so only its name counts.
 */
const mostLines = 40;

/** A script that keepalived runs, such as `check_apiserver.sh` or one that a `notify` names. */
export const checkScriptReader: ConfigReader = {
  id: 'check-script',
  name: { en: 'keepalived check' },
  canRead: (text, file) => {
    const name = file.split(/[/\\]/).at(-1) ?? '';
    const isShell = shellNames.test(name) || shellLine.test(text);
    const isShort = text.split('\n').length <= mostLines;
    return isShell && !hasHeredoc(text) && (names.test(name) || (isShort && words.test(text)));
  },
  read: (text, file) => ({
    ok: true,
    facts: [{ kind: 'script', at: { file, line: 1 }, text }],
    notes: [],
  }),
};

/** Matches a kubectl warning, a klog line, a shell prompt with its command, or an empty line. */
const fromTerminal =
  /^(?:Warning: .*|[IWEF]\d{4} \d\d:\d\d:.*|[^\n{]{0,200}[$#%] (?:sudo )?(?:kubectl|k|k3s|oc|talosctl|etcdctl|kubeadm|cat) .*|)$/;

const colourCode = new RegExp(String.raw`${String.fromCodePoint(27)}\[[\d;]{0,20}[mK]`, 'g');

/**
 * Removes colour codes, and empties the lines above a program's output that only the terminal showed, as in a file made with
 * `kubectl get nodes -o json >nodes.json 2>&1`. All other lines keep their numbers.
 */
export function withoutTerminalLines(given: string): string {
  const text = given.replace(colourCode, '');
  let start = 0;
  let emptied = '';
  for (;;) {
    const end = text.indexOf('\n', start);
    if (end < 0 || !fromTerminal.test(text.slice(start, Math.min(end, start + 2000)))) break;
    emptied += '\n';
    start = end + 1;
  }
  return emptied + text.slice(start);
}

/**
 * Words that people know from other tools, and what to type instead. They only choose the hint, so
 * they stay errors with exit status 2.
 */
const guesses: readonly (readonly [words: readonly string[], instead: string])[] = [
  [['init', 'create'], 'quorate new --template NAME -o FILE'],
  [['templates', 'template', 'list', 'examples'], 'quorate new --list'],
  [['validate', 'lint', 'verify', 'test', 'status'], 'quorate check FILE'],
  [['fix'], 'quorate check FILE --fix'],
  [['repair'], 'quorate edit FILE --apply next'],
  [['mermaid', 'diagram', 'draw', 'graph'], 'quorate render FILE'],
  [['generate', 'build', 'bundle', 'install', 'deploy'], 'quorate export FILE -o FOLDER'],
  [['fail', 'whatif', 'what-if'], 'quorate simulate FILE --fail NAME'],
  [['add', 'set', 'remove'], 'quorate help edit'],
  [['ui', 'web', 'start'], 'quorate open'],
  [['version', '-v'], 'quorate --version'],
];

export function commandLineForGuess(word: string): string | undefined {
  return guesses.find(([words]) => words.includes(word.toLowerCase()))?.[1];
}

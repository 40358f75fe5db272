export const secretKinds = ['privateKey', 'token', 'certificateKey', 'password'] as const;
export type SecretKind = (typeof secretKinds)[number];

/** The text that replaces a secret. */
export const secretMask = '***';

interface Pattern {
  readonly kind: SecretKind;
  /** An expression that every text with a match contains. It is searched first, because that is fast. */
  readonly mark: string;
  readonly text: RegExp;
}

const patterns: readonly Pattern[] = [
  {
    kind: 'privateKey',
    mark: 'PRIVATE KEY',
    text: /-----BEGIN (?:[A-Z0-9]+ ){0,3}PRIVATE KEY-----[\s\S]*?(?:-----END (?:[A-Z0-9]+ ){0,3}PRIVATE KEY-----|$)/g,
  },
  {
    // A base64-encoded PEM private key, as in a kubeconfig: RSA, PKCS 8, EC, OpenSSH or encrypted.
    kind: 'privateKey',
    mark: 'LS0tLS1CRUdJTiB',
    text: /LS0tLS1CRUdJTi(?:BSU0EgUFJJVkFURSBLRV|BQUklWQVRFIEtFW|BFQyBQUklWQVRFIEtFW|BPUEVOU1NIIFBSSVZBVEUgS0VZ|BFTkNSWVBURUQgUFJJVkFURSBLRV)[A-Za-z0-9+/=]*/g,
  },
  {
    // A JSON Web Token, as used by service accounts.
    kind: 'token',
    mark: 'eyJ',
    text: /\beyJ[A-Za-z0-9_-]{10,}\.eyJ[A-Za-z0-9_-]{10,}\.[A-Za-z0-9_-]{10,}/g,
  },
  {
    kind: 'certificateKey',
    mark: 'ertificate',
    text: /(?<=\bcertificate[-_]?key["'=:\s]{1,4})(?!(\w)\1{63})[0-9a-f]{64}(?![0-9a-f])/gi,
  },
  {
    // Matches `auth_pass` only as a line of keepalived.conf, not when a sentence mentions it.
    kind: 'password',
    mark: 'auth_pass',
    text: /(?<=(?:^|[\n{;])[ \t]{0,99})auth_pass[ \t]{1,99}\S{1,64}(?=[ \t]{0,99}(?:$|[\n};#]))/g,
  },
  {
    // A password before the host of a URL, unless it is a variable or a placeholder. It may contain
    // a slash, as the keys of S3 do, unless it then reads as a port and a path.
    kind: 'password',
    mark: '://',
    text: /(?<=\b[a-z][a-z0-9+.-]{0,30}:\/\/[^\s/:@[]{0,200}:)(?!\$\w+@|\*+@|\d{1,5}(?:\/|,\w+:\/\/))[^\s<>{}]{1,200}(?=@)/gi,
  },
  {
    // The same without a scheme: `user:password@host:port` of a proxy, `user:password@host:/path` of
    // a backup. `sftp:user@host:/path` has no password.
    kind: 'password',
    mark: '@',
    text: /(?<=^(?!sftp:)[\w.%-]{1,200}:)(?!\$\w+@|\*+@)[^\s/<>{}]{1,200}(?=@[\w.-]{1,253}[:/])(?!@sha\d+:)/g,
  },
  {
    // The signature in the query of a signed URL, which grants access by itself: `sig` (Azure),
    // `temp_url_sig` (Swift), `sign` (Tencent), `Signature`, `X-Amz-Signature` and the like.
    kind: 'token',
    mark: 'sig(?:n|nature)?=',
    text: /(?<=[?&](?:amp;)?(?:sign|(?:[\w-]{0,30}[-_])?sig(?:nature)?)=)[\w%+/=~-]{16,}/gi,
  },
  {
    // `password is Herbst2025`. Without a colon, only a word with both cases and a digit counts.
    kind: 'password',
    mark: 'passw|pw|kennwort',
    text: /(?<=\b(?:[Pp]ass(?:wor[dt]|wd)|[Pp]wd?|PWD?|Kennwort)(?: ist?)?:? )(?=\S{0,99}[a-z])(?=\S{0,99}[A-Z])(?=\S{0,99}\d)(?![$/<{]|\w+:\/\/)[!-~]{6,200}/g,
  },
  {
    // `密码：hunter2`. Chinese after the colon is a sentence, such as “见保险柜”.
    kind: 'password',
    mark: '密码|口令',
    text: /(?<=(?:密码|口令) ?(?:[:：=]|[是为][:：]?) ?[“「]?)(?!\*+(?![!-~])|\$\{|\/\w+\/)[!-~]{1,200}/g,
  },
];

/** A bootstrap token of kubeadm that is not part of a longer name, address or path. */
const bootstrapToken: Pattern = {
  kind: 'token',
  mark: String.raw`\.[a-z0-9]{16}`,
  text: /(?<![\w.:/@-])(?=[a-z0-9]{6}\.[a-z]*\d)[a-z0-9]{6}\.[a-z0-9]{16}(?![\w:/@-]|\.\w)/g,
};

/**
 * `password: hunter2`, `--client-secret=x` or `?token=x` inside a text. Captures the key, what
 * follows it, and the value. `secretKindByKey` decides whether that is a secret.
 */
const assignment =
  /(?<![\w-])([\w-]{0,60}(?:pass(?:word|wd|phrase)?|pwd|secret|token|key))(["']? ?[:=：][ \t]{0,9})("[^"\n]{1,200}"|'[^'\n]{1,200}'|[^\s\p{Script=Han}，。；、）]{1,4000})/giu;

/** Words that begin a sentence about a password, as in “password: see the vault”. */
const proseWords = /^(?:see|ask|in|on|is|the|from|same|stored|not?|none|unknown|n\/a)[.,;]?$/i;

/** The kind of secret in a match of {@link assignment}. */
function assignedSecretKind(key: string, sign: string, value: string): SecretKind | undefined {
  if (proseWords.test(value)) return undefined;
  // “Secret: kubeadm-certs” names a Secret, but “client-secret: x” and “secret=x” give a value.
  const isFlag = /[-_]/.test(key) || sign.includes('=');
  return secretKindByKey(key, value.replace(/^["']|["']$/g, ''), isFlag);
}

/** A fast pre-check: every key that can hold a secret contains one of these words. */
const secretKeyHint = /pass|pwd|token|secret|key/i;

/** A fast pre-check for all patterns at once. Hardly any text of a design matches. */
const anyMark = new RegExp(
  [...[...patterns, bootstrapToken].map(({ mark }) => mark), secretKeyHint.source].join('|'),
  'i',
);

/**
 * Replaces each secret in a text with what `replace` returns for its kind.
 * @param isName whether the text is a name, an address or an id. These may look like a bootstrap
 *   token without being one. Called only if it matters.
 */
export function replaceSecretsInText(
  text: string,
  isName: () => boolean,
  replace: (kind: SecretKind) => string,
): string {
  if (!anyMark.test(text)) return text;
  const rest = (isName() ? patterns : [...patterns, bootstrapToken]).reduce(
    (left, { kind, text: pattern }) => left.replaceAll(pattern, () => replace(kind)),
    text,
  );
  return replaceAssignedSecrets(rest, replace);
}

function replaceAssignedSecrets(text: string, replace: (kind: SecretKind) => string): string {
  return text.replaceAll(assignment, (_, key: string, sign: string, value: string) => {
    const kind = assignedSecretKind(key, sign, value);
    // A harmless value can run on into a secret, as in `key=a&password=b`.
    return (
      key + sign + (kind === undefined ? replaceAssignedSecrets(value, replace) : replace(kind))
    );
  });
}

/** Returns the kinds of secrets in a text. See {@link replaceSecretsInText} for `isName`. */
export function secretKindsInText(text: string, isName: () => boolean): SecretKind[] {
  const kinds = new Set<SecretKind>();
  replaceSecretsInText(text, isName, (kind) => {
    kinds.add(kind);
    return secretMask;
  });
  return [...kinds];
}

/** Final words of keys whose value is always a password. */
const passwordKeys = /(?:^|-)(?:password|passwd|pwd|passphrase|auth-?pass)$/;

/** Final words of keys whose value is a secret, or else the name of one. */
const secretKeys = /(?:^|-)(?:secret|token|secret-key|access-key|api-key|private-key)$/;

/**
 * Keys that only look like those of secrets. etcd's `auth-token` chooses a kind of token, its
 * `initial-cluster-token` identifies the cluster, and the others name a Secret of Kubernetes.
 */
const harmlessKeys = /^auth-token$|(?:^|-)(?:cluster-token|(?:tls|cert|ca|pull|config)-secret)$/;

/** Values that are no secret under any key: a path, a variable, a placeholder or a switch. */
const referencePattern =
  /^(?:[.~]{0,2}\/|[<{]|%\{|\$[{(]|(?:env|file|vault|https?|arn):|(?:\$\w+|\*+|redacted|x+|-+|…)[.,;]?$|(?:true|false)\b)/i;

/** Values that are no token: `namespace/name`, a relative path, a file’s name or a small number. */
const namePattern =
  /^(?:[a-z\d_.-]+\/[a-z\d_./-]+|[\w-]+\.(?:txt|csv|json|ya?ml|pem|key)|\d{1,3})$/;

/**
 * Returns the kind of secret that a value is according to its key, for example `password`.
 * @param isFlag whether the key is a program's flag. Under another key, a token must look random,
 *   because `secret: kubeadm-certs` is only a name.
 */
export function secretKindByKey(
  key: string,
  value: unknown,
  isFlag = false,
): SecretKind | undefined {
  if (typeof value !== 'string' && typeof value !== 'number') return undefined;
  if (!secretKeyHint.test(key)) return undefined;
  const text = String(value).trim();
  if (text === '' || referencePattern.test(text)) return undefined;
  const words = key
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1-$2')
    .replaceAll(/[^A-Za-z0-9]+/g, '-')
    .replace(/^-/, '')
    .toLowerCase();
  if (passwordKeys.test(words)) return 'password';
  if (/(?:^|-)certificate-key$/.test(words)) {
    return /^(?!(.)\1{63})[0-9a-f]{64}$/i.test(text) ? 'certificateKey' : undefined;
  }
  if (typeof value === 'number' || !secretKeys.test(words) || harmlessKeys.test(words)) {
    return undefined;
  }
  return (isFlag && !namePattern.test(text)) || looksRandom(text) ? 'token' : undefined;
}

/**
 * Whether a text looks generated rather than chosen by a person: long, without spaces, and with
 * letters and digits mixed.
 */
function looksRandom(text: string): boolean {
  return (
    /^[A-Za-z0-9+/=_.~-]{16,}$/.test(text) &&
    (text.match(/\d/g) ?? []).length >= 3 &&
    (text.match(/[A-Za-z]/g) ?? []).length >= 3 &&
    (text.match(/[a-z](?=\d)|\d(?=[a-z])/gi) ?? []).length >= 3
  );
}

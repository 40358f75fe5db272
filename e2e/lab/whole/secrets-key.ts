/** The change of the key for Secrets with its copies, and the clean-up of join tokens. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { ownTokenDescription } from '../../../src/bundle/kubernetes/join-values.ts';
import { adminKubeconfig, kubeadmFolder } from '../../../src/bundle/shell/remote.ts';
import { encryptionFile } from '../../../src/design/site/api-server-settings.ts';
import { typeChapter } from './chapters.ts';
import { operatorFolder } from './company.ts';
import type { WholePlay, WholeStage } from './stage.ts';

export const secretsKeyPlays = (stage: WholeStage): WholePlay[] => [
  { title: 'Change the key for Secrets', run: () => changeKey(stage) },
  { title: 'The clean-up keeps the operator’s join token', run: () => cleanUpTokens(stage) },
];

const onFirstMaster = ({ hosts, design }: WholeStage, command: string): Promise<string> =>
  hosts.sh(design.site.controlPlanes[0]?.name ?? '', command);

/** The saved copies in all folders of the operator, by path. */
function savedCopies({ hosts }: WholeStage): Map<string, string> {
  const { outside } = operatorFolder(hosts);
  const files = readdirSync(outside, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.includes('/private/encryption-'))
    .map((file) => path.join(outside, file));
  return new Map(files.map((file) => [file, readFileSync(file, 'utf8')]));
}

/** The chapter's check reads 200 keys at a time, so the cluster gets more Secrets than that. */
async function changeKey(stage: WholeStage): Promise<void> {
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { generateName: 'lab-' } };
  await stage.kubectl('create --validate=false -f -', JSON.stringify(secret).repeat(201));
  const keysInUse = () => onFirstMaster(stage, `cat ${encryptionFile}`);
  const [oldKeys, before] = [await keysInUse(), savedCopies(stage)];
  if (![...before.values()].includes(oldKeys)) stage.fault('setup.sh has not saved the key.');
  await typeChapter(stage, 'Change the key for Secrets');
  const [newKeys, after] = [await keysInUse(), savedCopies(stage)];
  if (newKeys === oldKeys) stage.fault('The key has not changed.');
  if (![...after.values()].includes(newKeys)) stage.fault('The new key has no copy.');
  if ([...before].some(([file, text]) => after.get(file) !== text))
    stage.fault('An earlier copy was replaced.');
  for (const file of after.keys()) {
    const ignored = readFileSync(path.join(file, '../.gitignore'), 'utf8');
    if (ignored !== '*\n' || (statSync(file).mode & 0o777) !== 0o600)
      stage.fault(`Git or another user can read ${path.basename(file)}.`);
  }
}

async function cleanUpTokens(stage: WholeStage): Promise<void> {
  const kubeadm = `${adminKubeconfig} kubeadm token`;
  const list = () => onFirstMaster(stage, `${kubeadm} list`);
  const own = (await onFirstMaster(stage, `${kubeadm} create --ttl 1h`)).trim();
  await onFirstMaster(stage, `${kubeadmFolder}/join-values.sh --worker`);
  if (!(await list()).includes(ownTokenDescription)) stage.fault('A token has no description.');
  await typeChapter(stage, 'Clean up');
  const left = (await list()).split('\n').filter((line) => line.includes('authentication'));
  if (left.length !== 1 || !left[0]?.startsWith(own))
    stage.fault('The clean-up has not left exactly the operator’s token.');
}

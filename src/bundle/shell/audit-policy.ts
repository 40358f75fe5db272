/** Commands for a master that pass the audit policy on. None of them replaces a policy. */
import { auditPolicyFile as file } from '../../design/site/api-server-settings.ts';
import { saveInputAs } from './remote.ts';

/** An empty file counts as none, because kube-apiserver refuses it. */
export const hasAuditPolicy = `test -s ${file}`;

/** Prints nothing, and succeeds, on a master without a policy. */
export const printAuditPolicy = `! ${hasAuditPolicy} || cat ${file}`;

/** Saves the standard input as the policy, unless the master has one or the input is empty. */
export const saveMissingAuditPolicy = `${hasAuditPolicy} || { ${saveInputAs(file)} || rm ${file}.new; }`;

/** Runs `install` only on a host without a policy. The others say that they keep theirs. */
export const unlessAuditPolicyExists = (install: string, say = 'echo'): string =>
  `if ${hasAuditPolicy}; then ${say} "this host keeps its audit policy, ${file}"; else ${install}; fi`;

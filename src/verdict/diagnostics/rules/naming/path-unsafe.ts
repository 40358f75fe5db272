import { folderNameHazard } from '../../../../design/model/network/host-name.ts';
import { hostNameFix } from '../../support/host-names.ts';
import { ruleOnHost } from '../../support/rule-on.ts';

/**
 * The bundle always sanitises unsafe host names. This rule tells the user why the host's folder has
 * another name.
 */
export const rule = ruleOnHost({
  id: 'naming/path-unsafe',
  severity: 'error',
  title: 'Host name is not a safe directory name',
  says: {
    escapes:
      'The host name “{name}” would put files outside the host’s directory in the bundle, or break the archive.',
    device:
      '“{name}” is a reserved device name on Windows, so its directory cannot be extracted there.',
  },
  why: 'The bundle has one directory per host. A name with path separators or “..” could overwrite files elsewhere.',
  remedy: 'Use a simple host name, such as master-1.',
  field: 'name',
  references: [
    'CWE-22, Path Traversal: https://cwe.mitre.org/data/definitions/22.html',
    'Microsoft, Naming Files, Paths, and Namespaces: https://learn.microsoft.com/windows/win32/fileio/naming-a-file',
  ],
  wrong: ({ name }) => {
    const says = folderNameHazard(name);
    return says && { says, data: { name }, severity: says === 'device' ? 'warning' : 'error' };
  },
  fix: ({ id }, { index }) => hostNameFix(index, id),
});

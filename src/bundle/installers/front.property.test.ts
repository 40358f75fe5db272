import fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import {
  arbitraryInstaller,
  arbitraryLikelyDesign,
  installedBy,
  kubeadmCommand,
} from '../../testing/arbitrary-installer.ts';
import { exporterFailed } from '../bundle.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { explainFile } from '../explanations/explain-file.ts';

/** The two scripts only read whatever a host has. The design can have any text. */
const isExempt = (path: string): boolean => /(?:collect\.sh|verify\.sh|topology\.json)$/.test(path);

it('has no command of kubeadm and no file for a node in the bundle of another installer', () => {
  fc.assert(
    fc.property(arbitraryInstaller, arbitraryLikelyDesign, (installer, given) => {
      const design = installedBy(installer, given);
      const { files, hosts, notes } = buildDesignBundle(design, 'en');
      const balancers = indexTopology(design).loadBalancers.map(({ host }) => host);
      expect({
        commands: files.flatMap(({ path, content }) =>
          isExempt(path)
            ? []
            : (kubeadmCommand.exec(content)?.map((found) => `${path}: ${found}`) ?? []),
        ),
        nodes: hosts.filter(({ id }) => !balancers.includes(id)),
        failed: notes.filter(({ message }) => message.text === exporterFailed),
        unexplained: files
          .filter((file) => explainFile(file) === undefined)
          .map(({ path }) => path),
      }).toEqual({ commands: [], nodes: [], failed: [], unexplained: [] });
      expect(files.find(({ path }) => path === 'README.md')?.content).toContain('Installer: ');
    }),
    { numRuns: 40 },
  );
});

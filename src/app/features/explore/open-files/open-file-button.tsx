import { FolderOpen } from 'lucide-react';
import type { ChangeEvent, ReactNode } from 'react';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import { openUserFiles } from './open-files.js';

/** Opens files of any known kind: saved runs, classes, and runs recorded by another Raft. */
export function OpenFileButton({
  children,
  onChosen,
}: {
  readonly children: ReactNode;
  /** By default, the sheet closes. */
  readonly onChosen?: () => void;
}) {
  const words = useLocalizedCatalog(shareWords);
  const { raftarium } = useApp();
  function open({ target }: ChangeEvent<HTMLInputElement>): void {
    void openUserFiles(raftarium, [...(target.files ?? [])]);
    target.value = '';
    if (onChosen === undefined) raftarium.toggleSheet(null);
    else onChosen();
  }
  return (
    <label className="file-button" title={words.openNote}>
      <FolderOpen size={16} aria-hidden="true" /> {children}
      <input type="file" multiple onChange={open} />
    </label>
  );
}

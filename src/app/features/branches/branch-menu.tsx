import { ChevronUp } from 'lucide-react';
import { useAppState, useWords } from '../../ui/app-context.js';
import { lazyComponent } from '../../ui/lazy-component.js';
import { MenuButton } from '../../ui/menu.js';

const BranchList = lazyComponent(async () => (await import('./branch-list.js')).BranchList);

/** Appears once the run has had a second branch, and stays while a deleted one can be restored. */
export function BranchMenu() {
  const words = useWords().branches;
  const count = useAppState((state) => state.branches.length);
  const canRestore = useAppState((state) => state.lastDeletedBranch !== null);
  if (count < 2 && !canRestore) return null;
  return (
    <MenuButton
      label={words.title}
      button={
        <>
          {words.count(count)}
          <ChevronUp size="1em" />
        </>
      }
    >
      {() => <BranchList />}
    </MenuButton>
  );
}

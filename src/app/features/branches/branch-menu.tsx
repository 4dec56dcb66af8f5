import { ChevronUp } from 'lucide-react';
import { useAppState, useWords } from '../../ui/app-context.js';
import { lazyComponent } from '../../ui/lazy-component.js';
import { MenuButton } from '../../ui/menu.js';

const BranchList = lazyComponent(async () => (await import('./branch-list.js')).BranchList);

export function BranchMenu() {
  const words = useWords().branches;
  const count = useAppState((state) => state.branches.length);
  if (count < 2) return null;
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

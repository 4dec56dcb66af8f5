import { ChevronUp, GitBranch } from 'lucide-react';
import { useAppState, useWords } from '../../../ui/app-context.js';
import { lazyComponent } from '../../../ui/lazy-component.js';
import { MenuButton } from '../../../ui/menu.js';
import './branch-menu.css';

const BranchList = lazyComponent(async () => (await import('./branch-list.js')).BranchList);

export function BranchMenu() {
  const words = useWords().branches;
  const count = useAppState((state) => state.branches.length);
  if (count < 2) return null;
  return (
    <MenuButton
      label={words.title}
      buttonLabel={words.count(count)}
      button={
        <>
          <span className="branch-count line">
            {words.count(count)} <ChevronUp size="1em" />
          </span>
          <span className="branch-count short line">
            <GitBranch size="1em" /> {count}
          </span>
        </>
      }
    >
      {() => <BranchList />}
    </MenuButton>
  );
}

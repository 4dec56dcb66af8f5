import { VoteTable } from '../../diagrams/log/vote-table.js';
import { RoleDiagram } from '../../features/roles/lazy.js';
import { SHOWS_ROLES_DRAFT_KEY } from '../../features/roles/shows-roles.js';
import { usePersistedDraft } from '../../ui/use-draft.js';

export function VotesTab() {
  const [showsRoles] = usePersistedDraft(SHOWS_ROLES_DRAFT_KEY);
  return showsRoles === true ? <RoleDiagram /> : <VoteTable />;
}

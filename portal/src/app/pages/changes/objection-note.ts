import { Component, computed, input } from '@angular/core';
import { headingOf, Objection } from '../../model/objections';
import { MessagePipe } from '../../ui/message-pipe';

/** Why a commit would be refused, or where it would go first. */
@Component({
  selector: 'tt-objection',
  imports: [MessagePipe],
  template: `
    <b>{{ heading() }}</b>
    <p class="soft">{{ objection().detail | message }}</p>
  `,
  styles: ':host { display: grid; gap: 2px; overflow-wrap: anywhere; } p::first-letter { text-transform: uppercase; }',
})
export class ObjectionNote {
  readonly objection = input.required<Objection>();
  protected readonly heading = computed(() => headingOf(this.objection()));
}

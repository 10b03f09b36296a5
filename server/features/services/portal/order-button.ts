import { Component, computed, inject, input } from '@angular/core';
import { MatMenuModule } from '@angular/material/menu';
import { Router, RouterLink } from '@angular/router';
import { Offer, Service } from '@portal/api/services';
import { Session } from '@portal/api/session';

/** Leads to the form of a new instance, or says why nothing can be ordered. */
@Component({
  selector: 'tt-order-button',
  imports: [MatMenuModule, RouterLink],
  template: `
    @if (service().problem; as problem) {
      <p class="wrong">{{ problem }}</p>
    } @else if (offers().length === 1) {
      <button type="button" class="button main" [attr.aria-label]="label()" (click)="order(offers()[0])">Order</button>
    } @else if (offers().length) {
      <button type="button" class="button main" [attr.aria-label]="label()" [matMenuTriggerFor]="menu">Order</button>
      <mat-menu #menu>
        @for (offer of offers(); track offer.target) {
          <button mat-menu-item type="button" (click)="order(offer)">
            For {{ offer.enterprise }} <span class="soft small">{{ offer.target }}</span>
          </button>
        }
      </mat-menu>
    } @else if (session.isAdministrator()) {
      <p class="soft">No enterprise has it yet.</p>
    } @else {
      <p class="soft">To order it, ask an administrator.</p>
    }
    @if (session.isAdministrator() && !service().problem) {
      <a class="button" [routerLink]="['/services', service().name, 'offer']" [attr.aria-label]="'Offer ' + title()">Offer</a>
    }
  `,
  styles: ':host { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; overflow-wrap: anywhere; }',
})
export class OrderButton {
  private readonly router = inject(Router);
  protected readonly session = inject(Session);
  readonly service = input.required<Service>();
  protected readonly offers = computed(() => this.service().offers.filter(offer => offer.mayWrite));
  protected readonly title = computed(() => this.service().title || this.service().name);
  protected readonly label = computed(() => `Order ${this.title()}`);

  protected order({ target }: Offer): void {
    const { name, list } = this.service();
    void this.router.navigate(['/services', name, 'order'], { queryParams: { target, path: list } });
  }
}

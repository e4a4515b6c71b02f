package org.actornas.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.LongStream;
import org.actornas.protocol.work.StreamCursor;
import org.junit.jupiter.api.Test;

class CursorPoolTest {
  private static final List<Integer> STARTS = List.of(0, 400, 200, 600, 100, 500, 300, 700);

  private final CursorPool pool = new CursorPool(id -> cursor(id, STARTS.get(id)));

  @Test
  void consecutive_tasks_share_two_cursors_even_if_they_never_overlap() {
    assertThat(assignFree(0)).isEqualTo(cursor(0, 0));
    StreamCursor next = new StreamCursor(0, 40, new float[] {1, 2});
    pool.done(0, next);

    assertThat(assignFree(1)).isEqualTo(cursor(1, 400));
    pool.done(1, cursor(1, 440));
    assertThat(assignFree(2)).isEqualTo(next);
    pool.done(2, cursor(0, 80));
    assertThat(assignFree(3)).isEqualTo(cursor(1, 440));
  }

  @Test
  void a_task_keeps_its_cursor_until_it_is_done() {
    assignFree(0);
    StreamCursor second = assignFree(1);
    pool.done(0, cursor(0, 40));

    assertThat(pool.of(1)).contains(second);
    assertThat(pool.of(0)).isEmpty();
    assertThat(assignFree(2)).isEqualTo(cursor(0, 40));
  }

  @Test
  void the_cursor_that_has_been_free_longest_is_used_first() {
    for (long task = 0; task < 4; task++) {
      assignFree(task);
    }
    pool.done(2, cursor(2, 300));
    pool.done(1, cursor(1, 500));

    assertThat(assignFree(4)).isEqualTo(cursor(2, 300));
    assertThat(assignFree(5)).isEqualTo(cursor(1, 500));
    assertThat(assignFree(6).id()).isEqualTo(4);
  }

  @Test
  void a_pool_made_of_a_snapshot_gives_the_same_cursors() {
    for (long task = 0; task < 3; task++) {
      assignFree(task);
    }
    pool.done(1, cursor(1, 500));
    pool.done(2, cursor(2, 300));
    pool.done(0, cursor(0, 40));

    assignFree(3);

    CursorPool restored = new CursorPool(id -> cursor(id, STARTS.get(id)));
    restored.restore(pool.snapshot());

    assertThat(restored.of(3)).contains(cursor(1, 500));
    for (long task = 4; task < 8; task++) {
      restored.assign(task);
      assertThat(restored.of(task)).contains(assignFree(task));
    }
  }

  @Test
  void new_cursors_start_where_the_supernet_says() {
    List<StreamCursor> started = LongStream.range(0, 6).mapToObj(this::assignFree).toList();

    assertThat(started)
        .extracting(StreamCursor::position)
        .containsExactly(0, 400, 200, 600, 100, 500);
    assertThat(started).extracting(StreamCursor::id).containsExactly(0, 1, 2, 3, 4, 5);
    assertThat(started).allSatisfy(cursor -> assertThat(cursor.carry()).isEmpty());
  }

  @Test
  void a_cursor_may_stand_at_the_end_of_the_stream() {
    assignFree(0);
    assignFree(1);
    pool.done(0, cursor(0, 805));

    assertThat(assignFree(2)).isEqualTo(cursor(0, 805));
  }

  @Test
  void no_task_is_assigned_twice() {
    pool.assign(0);

    assertThatThrownBy(() -> pool.assign(0)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void a_task_can_only_return_its_own_cursor() {
    pool.assign(0);
    pool.assign(1);

    assertThatThrownBy(() -> pool.done(0, cursor(1, 70)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("task 0 brings cursor 1, but reads from 0");
    assertThatThrownBy(() -> pool.done(2, cursor(2, 70))).isInstanceOf(IllegalStateException.class);
    assertThat(pool.of(0)).contains(cursor(0, 0));
  }

  private StreamCursor assignFree(long task) {
    pool.assign(task);
    return pool.of(task).orElseThrow();
  }

  private static StreamCursor cursor(int id, int position) {
    return new StreamCursor(id, position, new float[0]);
  }
}

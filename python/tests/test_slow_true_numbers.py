"""Many more drawn calls than test_true_numbers.py has."""

import drawn_calls
from marks import slow


@slow
class ManyCallsTest(drawn_calls.DrawnCalls):
    def test_the_numbers_are_those_of_a_plain_loop(self):
        for seed in range(6, 48):
            self.assert_true_numbers(seed)
